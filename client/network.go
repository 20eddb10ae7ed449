package client

import (
	"context"
	"crypto/tls"
	"fmt"
	"net/http/httptrace"
	"sync"

	"github.com/quorate/quorate/transport"
)

// network is the default way to dial: package transport's. QUIC connections
// share one socket, which is opened for the first of them. Dials may overlap.
// It is closed when nobody dials any more.
type network struct {
	mu   sync.Mutex
	quic *transport.QUICDialer
}

func (n *network) dial(ctx context.Context, server Server, config *tls.Config) (transport.Conn, error) {
	if server.Scheme != "quic" {
		return dialWebSocket(ctx, server.String(), config)
	}
	dialer, err := n.quicDialer(config)
	if err != nil {
		return nil, fmt.Errorf("dial %s: %w", server, err)
	}
	return dialer.Dial(ctx, server.Address)
}

// dialWebSocket returns as soon as ctx ends. While the library waits for the response to the upgrade,
// it heeds only a deadline, so an abandoned handshake would hold up the session that has won.
func dialWebSocket(ctx context.Context, url string, config *tls.Config) (transport.Conn, error) {
	keep := func() bool { return true }
	trace := &httptrace.ClientTrace{GotConn: func(got httptrace.GotConnInfo) {
		keep = context.AfterFunc(ctx, func() { _ = got.Conn.Close() })
	}}
	conn, err := transport.DialWebSocket(httptrace.WithClientTrace(ctx, trace), url, config)
	if !keep() {
		return nil, ctx.Err()
	}
	return conn, err
}

func (n *network) quicDialer(config *tls.Config) (*transport.QUICDialer, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.quic == nil {
		if config == nil {
			config = transport.ClientTLS(nil)
		}
		dialer, err := transport.NewQUICDialer(config)
		if err != nil {
			return nil, err
		}
		n.quic = dialer
	}
	return n.quic, nil
}

func (n *network) close() error {
	if n.quic == nil {
		return nil
	}
	return n.quic.Close()
}
