package transport

import (
	"net"
	"sync/atomic"
)

// LimitSockets returns a listener that allows at most limit open connections, including hijacked ones. It closes
// further connections immediately, and calls full for each. The limit preserves file descriptors for the stores,
// because a store that cannot open a file ends the process.
func LimitSockets(l net.Listener, limit int, full func()) net.Listener {
	return NewSocketLimit(limit, full).Apply(l)
}

// SocketLimit is [LimitSockets] for several listeners together.
type SocketLimit struct {
	limit int64
	full  func()
	open  atomic.Int64
}

// NewSocketLimit allows up to limit connections, and calls full for each one that it refuses.
func NewSocketLimit(limit int, full func()) *SocketLimit {
	return &SocketLimit{limit: int64(limit), full: full}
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
			return conn, nil // only tests use other connection types; their slots are never freed
		}
		l.open.Add(-1)
		_ = conn.Close()
		l.full()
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
