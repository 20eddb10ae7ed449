package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/meta/clustertime"
	"github.com/quorate/quorate/node/internal/router/peer"
	"github.com/quorate/quorate/node/internal/shards/rebalance"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/wire"
)

// useClusterTime replaces the system clock with the cluster's time, for all parts of the node.
func (n *Node) useClusterTime() {
	last, err := clustertime.Load(n.env.FS, n.cfg.Dir)
	if err != nil {
		n.env.Logger.Warn("the saved time is unreadable and will be rewritten", "error", err)
	}
	n.clock = clustertime.New(n.env.Wall, last)
	n.env.Wall = n.clock.Now
	n.env.Certificates.UseClock(n.clock)
	n.clockMonitor = clustertime.NewMonitor(n.clock, clustertime.Options{
		Edge: n.cfg.isEdge(), Peers: n.clockPeers, Read: n.readPeerClock, Logger: n.env.Logger,
		HasQuorum: func() bool { return n.meta != nil && n.meta.Leader() != "" },
		Save:      func(r clustertime.Reading) error { return clustertime.Save(n.env.FS, n.cfg.Dir, r) },
	})
}

func (n *Node) compareClocks(context.Context) error {
	n.parts.run("clock monitor", n.clockMonitor.Run)
	return nil
}

// startTime returns when the node started, by the cluster's time.
func (n *Node) startTime() time.Time { return n.clock.Now().Add(-time.Since(n.started)) }

// clockPeers returns the other nodes whose clocks count towards a majority. It leaves out absent nodes
// that the cluster does without: lost ones, those that never served, and all if this node alone votes in the meta group.
func (n *Node) clockPeers() []wire.NodeID {
	table, alone := n.table(), false
	if n.meta != nil {
		members, _ := n.meta.Members()
		alone = rebalance.CountVoters(members) == 1 && n.meta.IsLeader()
	}
	return slices.DeleteFunc(n.peers.Others(), func(id wire.NodeID) bool {
		node, _ := table.Node(id)
		// The table of a starting node can be old.
		spare := n.clock.Known() && (node.State == cluster.NodeLost || node.State == cluster.NodeJoining)
		return (alone || spare) && !n.mux.Linked(id)
	})
}

func (n *Node) readPeerClock(ctx context.Context, id wire.NodeID) (clustertime.Reading, error) {
	r, err := peer.Call[clustertime.Reading](ctx, n.mux.Call, id, route.MethodClock, nil)
	if refusal, ok := errors.AsType[*wire.Error](err); ok && (refusal.Code == wire.CodeInvalid || refusal.Code == wire.CodeForbidden) {
		err = clustertime.ErrOldNode
	}
	return r, err
}

// confirmTime ends the wait after a jump. Nodes that miss the request learn of it at their next comparison.
func (n *Node) confirmTime(ctx context.Context, callers time.Time) error {
	if err := n.clockMonitor.Confirm(callers); err != nil {
		return err
	}
	peer.Gather[bool](ctx, n.mux.Call, peer.MembersAndEdges(n.table()), route.MethodConfirmTime, n.clock.Now())
	return nil
}
