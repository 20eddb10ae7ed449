// Package webtransport lets browsers speak the native protocol over QUIC. It turns an
// HTTP/3 connection into a session and a stream, which a [transport.Edge] then
// limits, frames and closes as it does native QUIC.
//
// A connection carries one session and ends with it. HTTP/3 serves nothing else.
package webtransport

import (
	"net/http"
	"sync/atomic"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
	wt "github.com/quic-go/webtransport-go"

	"github.com/quorate/quorate/transport"
)

// path names the protocol and its version, since not every browser can negotiate a subprotocol.
const path = "/" + transport.Subprotocol

// maxHeaderBytes bounds a request's headers. Browsers send no cookies with it.
const maxHeaderBytes = 4 << 10

// unlimited is the limit of a session's streams and bytes, which QUIC bounds already. Safari opens
// no session unless the server states such limits.
const unlimited = 1 << 60

// Server implements [transport.WebTransportServer].
type Server struct{}

// Serve implements [transport.WebTransportServer]. Like the WebSocket handler, it accepts pages of any origin. That is
// safe because users authenticate by signing in, never with a cookie.
func (Server) Serve(raw *quic.Conn, accept func(transport.QUICSession, transport.QUICStream)) error {
	server := &wt.Server{
		H3: &http3.Server{MaxHeaderBytes: maxHeaderBytes}, CheckOrigin: func(*http.Request) bool { return true },
		Config: &wt.Config{MaxIncomingStreams: unlimited, MaxIncomingUniStreams: unlimited, MaxIncomingData: unlimited},
	}
	var requested atomic.Bool
	server.H3.Handler = http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		// The stream limit does not bound handlers: Upgrade waits for the client's
		// settings even after the client has reset the request.
		if requested.Swap(true) {
			_ = raw.CloseWithError(quic.ApplicationErrorCode(http3.ErrCodeExcessiveLoad), "a second request")
			return
		}
		streamer, ok := rw.(http3.HTTPStreamer)
		if !ok || r.URL.Path != path {
			http.Error(rw, "HTTP/3 serves only WebTransport, at "+path, http.StatusNotFound)
			return
		}
		upgraded, err := server.Upgrade(rw, r)
		if err != nil {
			http.Error(rw, err.Error(), http.StatusBadRequest)
			return
		}
		s := newSession(raw, streamer.HTTPStream().QUICStream(), upgraded)
		if first, err := upgraded.AcceptStream(r.Context()); err == nil {
			accept(s, &stream{Stream: first})
		}
	})
	return server.ServeQUICConn(raw)
}
