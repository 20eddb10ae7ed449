package transport

import (
	"net"
	"sync/atomic"
)

// LimitSockets returns a listener that allows at most limit open connections, including those hijacked from an HTTP
// server. The listener closes further connections immediately, and calls onRefused for each. The limit preserves file
// descriptors for the node's databases, because a database that cannot open a file ends the process.
func LimitSockets(l net.Listener, limit int, onRefused func()) net.Listener {
	return NewSocketLimit(limit, onRefused).Apply(l)
}

// SocketLimit is one limit on open connections that several listeners share; see [LimitSockets].
type SocketLimit struct {
	limit     int64
	onRefused func()
	open      atomic.Int64
}

// NewSocketLimit allows up to limit connections, and calls onRefused for each one that it refuses.
func NewSocketLimit(limit int, onRefused func()) *SocketLimit {
	return &SocketLimit{limit: int64(limit), onRefused: onRefused}
}

// Open returns the number of open connections.
func (s *SocketLimit) Open() int { return int(s.open.Load()) }

// Apply returns a listener whose connections count against the limit.
func (s *SocketLimit) Apply(l net.Listener) net.Listener { return &limitedListener{l, s} }

type limitedListener struct {
	net.Listener
	*SocketLimit
}

// Accept implements net.Listener.
func (l *limitedListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if l.open.Add(1) <= l.limit {
			if tcp, ok := conn.(*net.TCPConn); ok {
				return &countedConn{TCPConn: tcp, open: &l.open}, nil
			}
			return conn, nil // only tests use other connection types, which stay counted after they close
		}
		l.open.Add(-1)
		_ = conn.Close()
		l.onRefused()
	}
}

// countedConn decrements the count of open connections when it is closed.
type countedConn struct {
	*net.TCPConn

	open   *atomic.Int64
	closed atomic.Bool
}

// Close implements net.Conn.
func (c *countedConn) Close() error {
	if !c.closed.Swap(true) {
		defer c.open.Add(-1) // only after the descriptor is freed
	}
	return c.TCPConn.Close()
}
