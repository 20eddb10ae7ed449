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

	// http3Streams is the limit on bidirectional streams: one for the CONNECT request, and one that carries frames.
	http3Streams = 2
	// http3UniStreams is the limit on unidirectional streams: the control stream, two QPACK streams and one stream of a
	// reserved type.
	http3UniStreams = 4
)

// WebTransportServer implements HTTP/3 for an [Edge]. The node supplies the implementation, so that this package does
// not depend on an HTTP/3 library. The Go client imports this package, so every program that uses the Go client would
// otherwise depend on that library too.
type WebTransportServer interface {
	// Serve serves a connection until the connection has ended. For each WebTransport session, Serve calls accept with
	// the session and its first bidirectional stream. The accept function does not block.
	Serve(raw *quic.Conn, accept func(QUICSession, QUICStream)) error
}

// QUICSession is a QUIC connection, or a WebTransport session that behaves like one. After the peer has closed the
// session, the cause of the session's context must be a [*quic.ApplicationError] that carries a [CloseCode]. The
// session's stream must return the same kind of error.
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

// allowHTTP3 adds the settings that WebTransport needs. quic-go chooses a connection's parameters before the ALPN
// protocol is negotiated, so clients of the native protocol get these settings too. That is harmless: unused streams
// take no memory, and all streams share the connection's receive window.
func allowHTTP3(tlsConf *tls.Config, conf *quic.Config) {
	tlsConf.NextProtos = append(tlsConf.NextProtos, http3Protocol)
	conf.MaxIncomingStreams, conf.MaxIncomingUniStreams = http3Streams, http3UniStreams
	conf.EnableDatagrams, conf.EnableStreamResetPartialDelivery = true, true
}

func isHTTP3(raw *quic.Conn) bool {
	return raw.ConnectionState().TLS.NegotiatedProtocol == http3Protocol
}

// refuseDatagrams closes a connection that sends a datagram before sign-in. quic-go queues up to 128 datagrams, which
// do not count against the receive window. The HTTP/3 server does not reliably empty that queue, because it reads
// datagrams only if the client's settings enable them. A full queue is too much memory for an unauthenticated client.
// After sign-in the queue is acceptable, because it is smaller than the receive window of a signed-in client.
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

// sessionSlot returns the [pendingSlot] for a WebTransport session. The parameter conn is the slot that the session's
// QUIC connection already holds in the limit on connections that have not signed in. A sign-in on the session releases
// the connection's slot. If the session ends without a sign-in, the connection keeps its slot, because the connection
// outlives the session and must stay counted until it ends.
func sessionSlot(conn *pendingSlot) *pendingSlot {
	slot := &pendingSlot{onSignIn: conn.signIn}
	slot.released.Store(true) // the session's own slot does not count against the limit
	return slot
}

// runWebTransport serves the first WebTransport session of an HTTP/3 connection. If the client opens a second session,
// the connection is closed, because the edge's limits count connections and not sessions.
func (e *Edge) runWebTransport(ctx context.Context, raw *quic.Conn) {
	hangUp := func() { _ = raw.CloseWithError(http3NoError, "") }
	defer hangUp()
	ctx, cancel := context.WithTimeout(ctx, e.opts.SignInTimeout)
	defer cancel()
	stopTimeout := context.AfterFunc(ctx, hangUp)
	defer stopTimeout()
	err := e.opts.WebTransport.Serve(raw, func(session QUICSession, stream QUICStream) {
		serve := func() { e.run(newQUICConn(session, stream, 0), "webtransport", sessionSlot(slotOf(raw))) }
		if !stopTimeout() || e.start(serve) != nil {
			hangUp()
		}
	})
	if err != nil {
		e.opts.Logger.Debug("serve WebTransport", "remote", raw.RemoteAddr(), "error", err)
	}
}
