package node

import (
	"context"

	"github.com/quorate/quorate/node/internal/listeners/edges"
	"github.com/quorate/quorate/node/lean/leanmessage"
)

// keyless reports whether this node is an edge without keys.
func (n *Node) keyless() bool { return n.table().Keyless(n.cfg.Node) }

// tunneling reports whether new clients are passed on to a storage node.
func (n *Node) tunneling() bool { return n.tunnels != nil && (n.keyless() || !n.hasFiles.Load()) }

// refreshApps refreshes the table, and returns edges.ErrKeyless on a keyless edge. Without that error, a sign-in that
// is in progress when the edge loses its keys would find no app, and the client would give up instead of reconnecting.
func (n *Node) refreshApps(ctx context.Context) error {
	if err := n.tables.Refresh(ctx); err != nil || !n.keyless() {
		return err
	}
	return edges.ErrKeyless
}

func (n *Node) newKeySwitch() *edges.KeySwitch {
	return &edges.KeySwitch{
		Keyless: n.keyless, Changed: n.tables.Changed, HasFiles: n.hasFiles.Load, Logger: n.env.Logger,
		CloseSessions: func() {
			n.sessions.CloseAll(edges.ErrKeyless)
			n.lean.CloseAll(edges.ErrKeyless.Text)
			n.edge.CloseIdle()
		},
		OpenFiles: func(ctx context.Context) error {
			secrets, err := n.follower.Secrets(ctx)
			if err != nil {
				return err
			}
			return n.openEdgeFiles(secrets)
		},
		FileJobs: func() []func(context.Context) error {
			if n.files.Bucket == nil {
				return []func(context.Context) error{n.files.Steward.Pay}
			}
			return []func(context.Context) error{n.files.Bucket.Watch, n.files.Steward.Pay}
		},
	}
}

// serveLean serves a LeanMessage client that is connected to this node.
func (n *Node) serveLean(conn leanmessage.Conn) {
	if n.tunneling() {
		n.tunnels.ServeLean(conn)
		return
	}
	n.lean.Serve(conn)
}
