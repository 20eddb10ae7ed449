package node

import (
	"time"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/node/internal/connectivity"
	"github.com/quorate/quorate/wire"
)

// isolatedSpread is the time over which an isolated node asks its clients to move.
const isolatedSpread = 500 * time.Millisecond

func (n *Node) newConnectivity() *connectivity.Monitor {
	return connectivity.New(connectivity.Options{
		Self: n.cfg.Node, Table: n.table, Connect: n.mux.Connect, Logger: n.env.Logger,
		Leader: func(id wire.ShardID) (leader wire.NodeID) {
			if r := n.shards.ForRouter(id); r != nil {
				leader, _ = r.Leader()
			}
			return leader
		},
		OnIsolated: func() {
			if !mutant.On(mutant.IsolatedKeepsClients) {
				n.moveClients(isolatedSpread)
			}
		},
	})
}
