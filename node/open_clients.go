package node

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/requests/operations"
	"github.com/quorate/quorate/node/internal/sessions"
	"github.com/quorate/quorate/node/session"
	"github.com/quorate/quorate/transport"
)

const (
	// renewInterval is how often a busy session may move to a fresh goroutine. An idle session
	// then soon has a small stack, and the cost is not measurable.
	// The old goroutine also returns its unused marking credit to the garbage collector. Thousands of
	// sessions that each keep theirs would do a whole collection at once, and stall the node.
	renewInterval = 200 * time.Millisecond
	// drainSpread is the time over which a draining node asks its clients to move.
	drainSpread = 2 * time.Second
	// stopSpread is the same for a stopping node, and lastMove is what is left of it for the last client.
	stopSpread, lastMove = 300 * time.Millisecond, 100 * time.Millisecond
)

// nativeBackend implements [session.Backend].
type nativeBackend struct {
	*sessions.Manager
	*operations.Dispatcher
}

// serveClients opens the listeners for clients. It is the last step before a node serves.
func (n *Node) serveClients(ctx context.Context) error {
	backend, opts := &nativeBackend{n.sessions, n.dispatcher}, n.env.Sessions.WithDefaults()
	opts.Renew, opts.Scheduler = renewInterval, n.load.Scheduler()
	var lastID atomic.Uint64
	newSession := func(conn transport.ClientConn) *session.Session {
		return session.New(lastID.Add(1), conn, backend, &opts)
	}
	web := n.web()
	listeners, err := n.env.Clients(ctx, func(conn transport.ClientConn) {
		if n.tunneling() {
			n.tunnels.ServeNative(conn)
			return
		}
		n.serveSession(context.Background(), conn, newSession(conn))
	}, web)
	if err != nil {
		return fmt.Errorf("serve clients on %s: %w", n.cfg.Listen.Client, err)
	}
	n.doors = listeners
	n.parts.push("listeners for clients", listeners.Close)
	if n.cfg.isEdge() {
		n.parts.push("tunnels", n.tunnels.Close)
	} else {
		n.openTunnels(newSession, web.tunneled)
	}
	n.parts.run("connectivity", n.links.Run)
	draining := false
	n.parts.run("drain of sessions", eachTable(n.tables, func(t *cluster.Table) {
		own, _ := t.Node(n.cfg.Node)
		if own.State == cluster.NodeDraining && !draining {
			n.moveClients(drainSpread)
		}
		draining = own.State == cluster.NodeDraining
	}))
	n.parts.push("sessions", func() error {
		n.sessions.Stopping()
		n.refuseClients()
		if n.tunnels != nil && n.tunnels.Len() > 0 {
			n.tunnels.Stopping()
			n.tunnels.Goaway(context.Background(), stopSpread-lastMove)
			time.Sleep(lastMove) // as below
		}
		if n.sessions.Len()+n.lean.Len() > 0 {
			n.sessions.Goaway(stopSpread)
			n.lean.Goaway(stopSpread - lastMove)
			time.Sleep(lastMove) // the clients' time to move, not a wait for an event
		}
		return nil
	})
	return nil
}

// moveClients asks the clients of both protocols to reconnect to another node. It does not block.
func (n *Node) moveClients(within time.Duration) {
	n.refuseClients()
	n.sessions.Goaway(within)
	n.requests.Go(func(context.Context) { n.lean.Goaway(within) })
	if n.tunnels != nil {
		n.requests.Go(func(ctx context.Context) { n.tunnels.Goaway(ctx, within) })
	}
}

// serveSession serves a session, in one goroutine after another. The context need not end: the
// listeners close the connections when the node stops.
func (n *Node) serveSession(ctx context.Context, conn transport.ClientConn, s *session.Session) {
	err := s.Serve(ctx)
	switch {
	case errors.Is(err, session.ErrRenew):
		conn.Continue(func() { n.serveSession(ctx, conn, s) })
	case err != nil:
		n.env.Logger.Debug("session ended", "session", s.Name, "remote", conn.RemoteAddr(), "kind", conn.Kind(), "error", err)
	}
}
