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

	// http3Streams are the CONNECT request and the stream of frames.
	http3Streams = 2
	// http3UniStreams are the control stream, QPACK's two, and one of a reserved type.
	http3UniStreams = 4
)

// WebTransportServer speaks HTTP/3 for an [Edge]. The node supplies it, so that
// programs that import the client do not depend on an HTTP/3 library.
type WebTransportServer interface {
	// Serve serves a connection until it has ended. It passes the first
	// bidirectional stream of a session to accept, which does not block.
	Serve(raw *quic.Conn, accept func(QUICSession, QUICStream)) error
}

// QUICSession is a QUIC connection, or a WebTransport session that behaves like one:
// after the peer has closed it, the cause of its context and the errors of its
// stream are a [*quic.ApplicationError] with a [CloseCode].
type QUICSession interface {
	Context() context.Context
	RemoteAddr() net.Addr
	CloseWithError(code quic.ApplicationErrorCode, reason string) error
}

// QUICStream is the stream that carries a session's frames. Its methods are those
// of [quic.Stream], but Peek is only asked for one byte.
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

// refuseDatagrams closes a connection that sends a datagram before it has signed in.
// quic-go queues 128 of them outside the receive window, which is more than a stranger may
// cost and less than a session's window. HTTP/3 reads them only if the client's settings say so.
func (e *Edge) refuseDatagrams(ctx context.Context, raw *quic.Conn) {
	ctx, cancel := context.WithCancel(ctx)
	ticketOf(raw).onSignIn = cancel
	e.running.Go(func() {
		defer cancel()
		if _, err := raw.ReceiveDatagram(ctx); err == nil {
			_ = raw.CloseWithError(quic.ApplicationErrorCode(CloseProtocol), "a datagram")
		}
	})
}

// sessionTicket returns a ticket that frees the connection's place only at the sign-in. A
// connection outlives a session that fails, and must count until it ends.
func sessionTicket(conn *ticket) *ticket {
	t := &ticket{onSignIn: conn.signIn}
	t.gone.Store(true) // it has no place of its own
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
		serve := func() { e.run(newQUICConn(session, stream, 0), "webtransport", sessionTicket(ticketOf(raw))) }
		if !firstInTime() || e.start(serve) != nil {
			hangUp()
		}
	})
	if err != nil {
		e.opts.Logger.Debug("serve WebTransport", "remote", raw.RemoteAddr(), "error", err)
	}
}
