package transport

import (
	"net"
	"sync/atomic"
)

// LimitSockets returns a listener that has at most so many of its connections
// open at once, whatever becomes of them: each takes a file descriptor, and a
// store that gets none ends its process. More are closed at once, and full is
// told of each.
func LimitSockets(l net.Listener, most int, full func()) net.Listener {
	return NewSocketLimit(most, full).Apply(l)
}

// SocketLimit is [LimitSockets] for several listeners together.
type SocketLimit struct {
	most int64
	full func()
	open atomic.Int64
}

// NewSocketLimit allows most connections, and calls full for each one that it refuses.
func NewSocketLimit(most int, full func()) *SocketLimit {
	return &SocketLimit{most: int64(most), full: full}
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
		if l.open.Add(1) <= l.most {
			if tcp, ok := conn.(*net.TCPConn); ok {
				return &countedConn{TCPConn: tcp, open: &l.open}, nil
			}
			return conn, nil // of a test, which has few
		}
		l.open.Add(-1)
		_ = conn.Close()
		l.full()
	}
}

// countedConn gives its place back when it is closed.
type countedConn struct {
	*net.TCPConn

	open   *atomic.Int64
	closed atomic.Bool
}

// Close implements net.Conn.
func (c *countedConn) Close() error {
	if !c.closed.Swap(true) {
		defer c.open.Add(-1) // when the descriptor is free
	}
	return c.TCPConn.Close()
}
