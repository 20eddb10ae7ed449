package node

import (
	"context"
	"net/http"

	"github.com/quorate/quorate/node/internal/presence"
	"github.com/quorate/quorate/node/internal/tunnel"
	"github.com/quorate/quorate/node/session"
	"github.com/quorate/quorate/transport"
)

// openTunnels has a storage node serve the clients of keyless edges.
func (n *Node) openTunnels(newSession func(transport.ClientConn) *session.Session, web http.Handler) {
	n.tunneled = tunnel.NewServer(tunnel.ServerOptions{
		Table: n.table, BaseURL: n.baseURL, Isolated: n.links.Isolated, Grace: presence.Lease, Logger: n.env.Logger,
		Lean: n.lean.ServeTunnel, HTTP: web,
		Native: func(ctx context.Context, conn *tunnel.NativeConn) {
			s := newSession(conn)
			conn.OnMove(func() { n.sessions.MoveFrom(conn.Edge(), s) })
			conn.OnAdvertise(func() { n.sessions.AdvertiseAt(conn.Edge(), s) })
			n.serveSession(ctx, conn, s)
		},
	})
	n.parts.push("tunnels of edges", n.tunneled.Close)
	n.parts.run("apps of edges", eachTable(n.tables, n.tunneled.Follow))
}

// connectedSessions counts the native sessions whose clients are connected to this node, wherever they run.
func (n *Node) connectedSessions() int {
	switch {
	case n.tunnels != nil:
		return n.sessions.Len() + n.tunnels.Native()
	case n.serving.Load():
		return max(0, n.sessions.Len()-n.tunneled.Native())
	default:
		return n.sessions.Len()
	}
}
