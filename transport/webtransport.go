package transport

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"time"

	"github.com/quic-go/quic-go"
)

const (
	// http3Protocol and http3NoError are HTTP/3's ALPN name and H3_NO_ERROR (RFC 9114).
	http3Protocol = "h3"
	http3NoError  = 0x100

	// http3Streams allows the CONNECT request and the stream that carries frames.
	http3Streams = 2
	// http3UniStreams allows the control stream, two QPACK streams and one stream of a reserved type.
	http3UniStreams = 4
)

// WebTransportServer speaks HTTP/3 for an [Edge]. The node supplies it, so that
// programs that import the client do not depend on an HTTP/3 library.
type WebTransportServer interface {
	// Serve serves a connection until it has ended. It passes the first
	// bidirectional stream of a session to accept, which does not block.
	Serve(raw *quic.Conn, accept func(QUICSession, QUICStream)) error
}

// QUICSession is a QUIC connection, or a WebTransport session that behaves like one. After the peer closes it, its
// context's cause and its stream's errors must be a [*quic.ApplicationError] with a [CloseCode].
type QUICSession interface {
	Context() context.Context
	RemoteAddr() net.Addr
	CloseWithError(code quic.ApplicationErrorCode, reason string) error
}

// QUICStream is the stream that carries a session's frames. Its methods match those of [quic.Stream], but Peek only
// needs to support one byte.
type QUICStream interface {
	io.ReadWriteCloser
	Peek(one []byte) (int, error)
	SetDeadline(t time.Time) error
	SetReadDeadline(t time.Time) error
	SetWriteDeadline(t time.Time) error
}

// allowHTTP3 adds what WebTransport needs. quic-go fixes a connection's parameters before
// it knows the ALPN, so native clients get them too. Unused streams take no memory, and all
// streams share the connection's receive window.
func allowHTTP3(tlsConf *tls.Config, conf *quic.Config) {
	tlsConf.NextProtos = append(tlsConf.NextProtos, http3Protocol)
	conf.MaxIncomingStreams, conf.MaxIncomingUniStreams = http3Streams, http3UniStreams
	conf.EnableDatagrams, conf.EnableStreamResetPartialDelivery = true, true
}

func isHTTP3(raw *quic.Conn) bool {
	return raw.ConnectionState().TLS.NegotiatedProtocol == http3Protocol
}

// refuseDatagrams closes a connection that sends a datagram before sign-in. quic-go queues up to 128 datagrams outside
// the receive window. That is too much memory for an unauthenticated client, though less than a session's window.
// HTTP/3 consumes them only if the client's settings enable datagrams.
func (e *Edge) refuseDatagrams(ctx context.Context, raw *quic.Conn) {
	ctx, cancel := context.WithCancel(ctx)
	slotOf(raw).onSignIn = cancel
	e.running.Go(func() {
		defer cancel()
		if _, err := raw.ReceiveDatagram(ctx); err == nil {
			_ = raw.CloseWithError(quic.ApplicationErrorCode(CloseProtocol), "a datagram")
		}
	})
}

// sessionSlot returns a slot for a WebTransport session that releases the connection's slot only at sign-in. The
// connection outlives a failed session, and must count as pending until it ends.
func sessionSlot(conn *pendingSlot) *pendingSlot {
	t := &pendingSlot{onSignIn: conn.signIn}
	t.released.Store(true) // it does not count against the limit itself
	return t
}

// runWebTransport serves the first session of an HTTP/3 connection. A second one closes
// the connection, because the limits count connections.
func (e *Edge) runWebTransport(ctx context.Context, raw *quic.Conn) {
	hangUp := func() { _ = raw.CloseWithError(http3NoError, "") }
	defer hangUp()
	ctx, cancel := context.WithTimeout(ctx, e.opts.SignInTimeout)
	defer cancel()
	firstInTime := context.AfterFunc(ctx, hangUp)
	defer firstInTime()
	err := e.opts.WebTransport.Serve(raw, func(session QUICSession, stream QUICStream) {
		serve := func() { e.run(newQUICConn(session, stream, 0), "webtransport", sessionSlot(slotOf(raw))) }
		if !firstInTime() || e.start(serve) != nil {
			hangUp()
		}
	})
	if err != nil {
		e.opts.Logger.Debug("serve WebTransport", "remote", raw.RemoteAddr(), "error", err)
	}
}
