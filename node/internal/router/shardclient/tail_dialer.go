package shardclient

import (
	"context"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

// TailDialer opens the streams on which a node follows the logs of shards. It implements [tail.Dialer].
type TailDialer struct {
	incarnation string // of this node
	router      *route.Router
	mux         *mux.Mux
	table       func() *cluster.Table
	slots       *cluster.Table // the slot map by which the tail.Edge has assigned its logs to shards; guarded by the edge's lock
}

// NewTailDialer returns a dialer that starts with the current slot map.
func NewTailDialer(incarnation string, router *route.Router, nodes *mux.Mux, table func() *cluster.Table) *TailDialer {
	return &TailDialer{incarnation: incarnation, router: router, mux: nodes, table: table, slots: table()}
}

// Reroute reassigns the edge's logs to shards if the table has a new slot map.
func (d *TailDialer) Reroute(edge *tail.Edge, table *cluster.Table) {
	if table.Epoch() == d.slots.Epoch() {
		return
	}
	edge.Reroute(func() (ended []wire.ShardID) {
		for _, old := range d.slots.Shards() {
			if now, _ := table.Shard(old.ID); now.Life() != old.Life() {
				ended = append(ended, old.ID)
			}
		}
		d.slots = table
		return ended
	})
}

// Shard implements [tail.Dialer].
func (d *TailDialer) Shard(log state.LogKey) (wire.ShardID, bool) {
	r, ok := d.slots.Route(log.Slot())
	return r.Shard, ok
}

// Open implements [tail.Dialer].
func (d *TailDialer) Open(ctx context.Context, s wire.ShardID, try int) (tail.Stream, error) {
	sh, ok := d.table().Shard(s)
	if !ok {
		return nil, tail.ErrNoRoute
	}
	_, leader, _ := d.router.Leader(sh.First)
	return d.mux.Open(ctx, dialTarget(leader, sh.Placement.Voters, try), route.MethodTail, tail.EncodeOpen(s, d.incarnation))
}

// dialTarget returns the node to dial on a given attempt. It alternates between the known leader and the voters in
// turn, because the known leader may be stale. On an edge, or on a node that missed the new leader's announcement, only
// a command corrects it, and there may be no command for a long time.
func dialTarget(known wire.NodeID, voters []wire.NodeID, try int) wire.NodeID {
	switch {
	case known == "":
		return voters[try%len(voters)]
	case try%2 == 0:
		return known
	default:
		return voters[try/2%len(voters)]
	}
}
