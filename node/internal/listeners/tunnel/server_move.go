package tunnel

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/internal/listeners/handover"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/transport/mux"
)

const (
	// stopTimeout bounds [Server.Stop]. It is half of the time that service managers give a node to stop.
	stopTimeout = 15 * time.Second
	// Moves start moveInterval apart, or closer if all of them would take longer than maxSpread.
	moveInterval, maxSpread = time.Millisecond, 10 * time.Second
	// stepTimeout limits each wait of a move: for the sign-in, for the client to switch edges, and for the connection
	// to become idle.
	stepTimeout = 2 * time.Second
	// handoverTimeout is how long the JavaScript SDK waits for a reply.
	handoverTimeout = 20 * time.Second
	// flushDelay leaves time to send the last responses, and to store the batched acknowledgements of moved sessions.
	flushDelay = time.Second
	// pollInterval is how often [conn.await] checks its condition.
	pollInterval = 10 * time.Millisecond
	// maxRequestAge is the age from which an HTTP request no longer holds up a drain.
	maxRequestAge = 5 * time.Minute
)

var _ handover.Conn = leanConn{}

// leaving reports whether the node is refusing new tunnels and moving its current ones. It is false on an isolated
// node, which cannot finish its clients' requests and disconnects them instead.
func (s *Server) leaving() bool {
	return (s.stopping.Load() || s.opts.Draining()) && s.opts.Isolated() == nil
}

// Len returns the number of tunnels that a drain waits for.
func (s *Server) Len() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := len(s.conns)
	for _, c := range s.conns {
		if c.opening.Protocol == protocolHTTP && time.Since(c.opened) > maxRequestAge {
			n--
		}
	}
	return n
}

// Stop refuses new tunnels, moves the connections, and waits for the HTTP requests. The node must still
// answer its peers, because sessions cannot start elsewhere without the shards that it leads.
func (s *Server) Stop() {
	s.stopping.Store(true)
	if !s.leaving() || len(s.all()) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), stopTimeout)
	defer cancel()
	s.Move(ctx)
	for _, c := range s.all() {
		c.await(ctx, stopTimeout, func() bool { return !s.leaving() })
	}
	_ = clock.Sleep(ctx, flushDelay) // the node stops in any case
}

// Move moves the current connections to other storage nodes. It returns early if this node is no longer draining or
// stopping.
func (s *Server) Move(ctx context.Context) {
	var moves sync.WaitGroup
	defer moves.Wait()
	all, due := s.all(), time.Now()
	for _, c := range all {
		if clock.Sleep(ctx, time.Until(due)) != nil || !s.leaving() {
			return
		}
		if c.opening.Protocol != protocolHTTP && !c.moving.Swap(true) {
			moves.Go(func() { c.move(ctx) })
			due = due.Add(min(moveInterval, maxSpread/time.Duration(len(all))))
		}
	}
}

// move ends a connection's tunnel in the least disruptive way available:
//
//   - A LeanMessage connection is handed over, and stays open.
//   - A native client signs in at another edge before it disconnects. Clients cannot do this through the same edge.
//   - Otherwise the connection is closed between two requests. The session gets the grace period of a lost tunnel, so
//     its user stays online and no will message is sent while the client reconnects.
func (c *conn) move(ctx context.Context) {
	if c.await(ctx, stepTimeout, c.signedIn.Load); c.signedIn.Load() {
		switch {
		case c.opening.Handover:
			_ = c.send([]byte{kindPause}, stepTimeout) // a failure ends the tunnel
			c.await(ctx, handoverTimeout, c.noNode.Load)
		case c.otherEdge != nil && c.otherEdge():
			c.redirect(ctx)
		}
		c.await(ctx, stepTimeout, c.idle)
	}
	if c.ended.Load() {
		return
	}
	code := statusGoingAway
	if c.opening.Protocol == protocolNative {
		code = int(transport.CloseGoingAway)
	}
	_ = c.send(encodeClose(code, "the session moves to another storage node: connect again"), stepTimeout) // the stream is closed next in any case
	_ = c.stream.Close()
}

// redirect makes the reading goroutine ask the client to move to another edge, and waits for the client to disconnect.
func (c *conn) redirect(ctx context.Context) {
	select {
	case c.incoming <- []byte{kindMove}:
		c.await(ctx, stepTimeout, c.ended.Load)
	case <-c.aborted:
	case <-time.After(stepTimeout):
	}
}

// await waits for a condition, the timeout, or the end of the stream.
func (c *conn) await(ctx context.Context, timeout time.Duration, done func() bool) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for !c.ended.Load() && !done() && ctx.Err() == nil {
		_ = clock.Sleep(ctx, pollInterval) // the loop checks ctx
	}
}

// SetIdle sets a function that reports whether the client has no request in flight. Call it before the first read.
func (c *conn) SetIdle(idle func() bool) { c.idle = idle }

// SetOtherEdge sets a function that reports whether another edge would accept the client. Call it before the first
// read.
func (c *NativeConn) SetOtherEdge(exists func() bool) { c.otherEdge = exists }

// Leaving implements [handover.Conn].
func (c leanConn) Leaving() bool { return c.leaving() }

// Inherited implements [handover.Conn].
func (c leanConn) Inherited() ([]byte, error) {
	if c.opening.Protocol != protocolResume {
		return nil, nil
	}
	message, err := c.next()
	if err != nil {
		return nil, err
	}
	if message[0] != kindState {
		return nil, errors.New("a resumed tunnel does not begin with its state")
	}
	return message[1:], nil
}

// HandOver implements [handover.Conn]. [conn.move] bounds its wait.
func (c leanConn) HandOver(state []byte) bool {
	if len(state) >= mux.MaxMessageBytes {
		return false
	}
	c.control(append([]byte{kindState}, state...))
	for {
		if message, err := c.next(); err != nil || message[0] == kindResumed {
			return err == nil
		}
	}
}
