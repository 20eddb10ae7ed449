package transport

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"
)

// ClientConn is a connection from a client. Until SignedIn is called, frames are limited to EdgeOptions.HelloBytes, and
// the read deadline cannot exceed the sign-in timeout. This bounds the cost of an unauthenticated client.
type ClientConn interface {
	Conn

	// SignedIn marks the client as authenticated. It clears the deadlines and raises the frame limit to
	// EdgeOptions.FrameBytes. The connection no longer counts against EdgeOptions.MaxPending. Call SignedIn from the
	// reading goroutine.
	SignedIn()

	// Kind returns the transport's name for logs and metrics: "quic", "webtransport", "websocket" or "memory".
	Kind() string

	// Continue keeps the connection open after the serve function (see [NewEdge]) returns, and runs f in a new
	// goroutine to serve the connection. Only the serve function may call Continue. Use it to free a goroutine stack
	// that has grown large, because an idle goroutine keeps its stack.
	Continue(f func())
}

// Edge accepts client connections on all transports. It counts the connections, limits their resource use before
// sign-in, and passes each connection to the serve function that was given to [NewEdge].
type Edge struct {
	serve         func(ClientConn)
	opts          EdgeOptions
	pending       *pendingLimit // limits the connections that have not signed in
	pendingHTTP   *pendingLimit // limits HTTP connections that have not upgraded to WebSocket
	handshakeRate *rate.Limiter // limits QUIC handshakes from unvalidated addresses
	stats         edgeStats
	running       sync.WaitGroup
	mu            struct {
		sync.Mutex
		closed   bool
		conns    map[uint64]goAwayCloser // the open connections, by the number that [Edge.add] assigned
		number   uint64                  // the last number assigned
		stops    []func()                // each stops a listener from accepting
		cleanups []func()                // each frees a listener's resources, after all connections have ended
	}
}

// goAwayCloser is a connection that can be closed with a "going away" status, so that the client reconnects elsewhere.
type goAwayCloser interface{ goAway() }

type edgeStats struct {
	accepted, refused, retries atomic.Int64
}

// EdgeMetrics holds an Edge's counters and gauges.
type EdgeMetrics struct {
	Accepted int64 // connections handed to serve
	Refused  int64 // connections refused by a limit
	Retries  int64 // QUIC handshakes that were sent a Retry for address validation
	Open     int   // currently open connections
	Pending  int   // connections and handshakes that have not signed in
}

// NewEdge returns an edge without listeners. It calls serve in a separate goroutine for each connection. When serve
// returns, the connection is closed, unless serve called [ClientConn.Continue].
func NewEdge(serve func(ClientConn), opts EdgeOptions) *Edge {
	opts = opts.withDefaults()
	e := &Edge{
		serve: serve, opts: opts,
		pending:       newPendingLimit(opts.MaxPending, opts.MaxPendingPerPrefix),
		pendingHTTP:   newPendingLimit(opts.MaxPending, opts.MaxPendingPerPrefix),
		handshakeRate: rate.NewLimiter(rate.Limit(opts.HandshakeRate), opts.HandshakeRate),
	}
	e.pending.proxies, e.pendingHTTP.proxies = opts.Proxies, opts.Proxies
	e.mu.conns = make(map[uint64]goAwayCloser)
	return e
}

// Metrics returns the current metrics.
func (e *Edge) Metrics() EdgeMetrics {
	e.mu.Lock()
	open := len(e.mu.conns)
	e.mu.Unlock()
	return EdgeMetrics{
		Accepted: e.stats.accepted.Load(), Refused: e.stats.refused.Load(), Retries: e.stats.retries.Load(),
		Open: open, Pending: e.pending.count(),
	}
}

// acquireSlot counts a new connection against the limits on connections that have not signed in. If a limit is reached,
// it records the refusal in the metrics and the log, and returns an error.
func (e *Edge) acquireSlot(remote string) (*pendingSlot, error) {
	slot, err := e.pending.acquire(remote)
	if err != nil {
		e.stats.refused.Add(1)
		e.opts.Logger.Debug("client refused", "remote", remote, "error", err)
	}
	return slot, err
}

// run serves one connection on the calling goroutine. The caller must be a goroutine that [Edge.Close] waits for.
func (e *Edge) run(base Conn, kind string, slot *pendingSlot) {
	conn := &clientConn{Conn: base, kind: kind, edge: e, slot: slot, signInDeadline: time.Now().Add(e.opts.SignInTimeout)}
	number, err := e.add(conn)
	if err != nil {
		e.stats.refused.Add(1)
		_ = base.Close(refusalCode(err), "")
		slot.release()
		return
	}
	conn.number = number
	e.stats.accepted.Add(1)
	base.SetReadLimit(e.opts.HelloBytes)
	_ = base.SetReadDeadline(conn.signInDeadline)
	_ = base.SetWriteDeadline(conn.signInDeadline)
	e.serve(conn)
	e.continueOrClose(conn)
}

// continueOrClose runs the function passed to Continue in a new goroutine, which [Edge.Close] waits for. If there is no
// such function, it closes the connection.
func (e *Edge) continueOrClose(conn *clientConn) {
	if next := conn.next; next != nil {
		conn.next = nil
		e.running.Go(func() {
			next()
			e.continueOrClose(conn)
		})
		return
	}
	_ = conn.Close(CloseNormal, "")
	e.remove(conn.number)
	if conn.slot != nil {
		conn.slot.release()
	}
}

// add registers a connection and returns its number.
func (e *Edge) add(conn goAwayCloser) (uint64, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	switch {
	case e.mu.closed:
		return 0, ErrClosed
	case len(e.mu.conns) >= e.opts.MaxConns:
		return 0, fmt.Errorf("%w: %d connections", ErrRefused, len(e.mu.conns))
	}
	e.mu.number++
	e.mu.conns[e.mu.number] = conn
	return e.mu.number, nil
}

// refusalCode returns the close code for an error from [Edge.add].
func refusalCode(err error) CloseCode {
	if errors.Is(err, ErrClosed) {
		return CloseGoingAway
	}
	return CloseOverloaded
}

func (e *Edge) remove(number uint64) {
	e.mu.Lock()
	defer e.mu.Unlock()
	delete(e.mu.conns, number)
}

// start runs work in a goroutine that Close waits for. It returns ErrClosed after Close.
func (e *Edge) start(work func()) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.mu.closed {
		return ErrClosed
	}
	e.running.Go(work)
	return nil
}

// listen runs a listener's accept loop in a goroutine. Close cancels the loop's context. If cleanup is not nil, Close
// calls it after the last connection has ended.
func (e *Edge) listen(loop func(context.Context), cleanup func()) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.mu.closed {
		return ErrClosed
	}
	ctx, cancel := context.WithCancel(context.Background())
	e.mu.stops = append(e.mu.stops, cancel)
	if cleanup != nil {
		e.mu.cleanups = append(e.mu.cleanups, cleanup)
	}
	e.running.Go(func() { loop(ctx) })
	return nil
}

// Serve accepts connections from an in-memory listener in the background, until the listener or the edge is closed.
func (e *Edge) Serve(l NodeListener) error {
	return e.listen(func(ctx context.Context) {
		for {
			conn, err := l.Accept(ctx)
			if err != nil {
				return
			}
			slot, err := e.acquireSlot(conn.RemoteAddr())
			if err != nil {
				_ = conn.Close(CloseOverloaded, "too many connections")
				continue
			}
			if e.start(func() { e.run(conn, "memory", slot) }) != nil {
				slot.release()
				_ = conn.Close(CloseGoingAway, "")
			}
		}
	}, nil)
}

// Close stops the listeners, closes all connections with a "going away" status, and waits until serve has returned for
// each.
func (e *Edge) Close() error {
	e.mu.Lock()
	conns, stops, cleanups := slices.Collect(maps.Values(e.mu.conns)), e.mu.stops, e.mu.cleanups
	e.mu.closed, e.mu.stops, e.mu.cleanups = true, nil, nil
	e.mu.Unlock()

	for _, stop := range stops {
		stop()
	}
	var closing sync.WaitGroup
	for _, conn := range conns {
		closing.Go(conn.goAway)
	}
	closing.Wait()
	e.running.Wait()
	for _, cleanup := range cleanups {
		cleanup()
	}
	return nil
}

// clientConn is a Conn under the limits of an Edge.
type clientConn struct {
	Conn
	kind              string
	edge              *Edge
	number            uint64
	slot              *pendingSlot // the connection's share of the limit on pending connections; nil after sign-in; owned by the serving goroutine
	signInDeadline    time.Time
	bytesBeforeSignIn int    // bytes read before the sign-in
	next              func() // set by Continue; owned by the serving goroutine
	signedIn          atomic.Bool
}

func (c *clientConn) goAway() { _ = c.Close(CloseGoingAway, "the node stops") }

func (c *clientConn) Kind() string { return c.kind }

func (c *clientConn) Continue(f func()) { c.next = f }

func (c *clientConn) ReadFrame() ([]byte, error) {
	frame, err := c.Conn.ReadFrame()
	if err != nil || c.signedIn.Load() {
		return frame, err
	}
	c.bytesBeforeSignIn += len(frame)
	if c.bytesBeforeSignIn > c.edge.opts.SignInBytes {
		return nil, fmt.Errorf("%w: %d bytes before the sign-in, expected at most %d", ErrFrameTooLarge, c.bytesBeforeSignIn, c.edge.opts.SignInBytes)
	}
	return frame, nil
}

func (c *clientConn) SetReadDeadline(t time.Time) error {
	if !c.signedIn.Load() && (t.IsZero() || t.After(c.signInDeadline)) {
		t = c.signInDeadline
	}
	return c.Conn.SetReadDeadline(t)
}

func (c *clientConn) SetReadLimit(bytes int) {
	if c.signedIn.Load() || bytes < c.edge.opts.HelloBytes {
		c.Conn.SetReadLimit(bytes)
	}
}

func (c *clientConn) SignedIn() {
	if c.signedIn.Swap(true) {
		return
	}
	c.slot.signIn()
	c.slot = nil // free the slot's memory, since sessions are numerous and long-lived
	c.Conn.SetReadLimit(c.edge.opts.FrameBytes)
	_ = c.Conn.SetReadDeadline(time.Time{})
	_ = c.SetWriteDeadline(time.Time{})
}

var errNoSubprotocol = errors.New("transport: the other side does not speak " + Subprotocol)
