package node

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

// settledAfter is how long a node must be connected to be preferred as the next leader. Raft would pick whom it has
// sent most, and commands would wait while one that has just come back catches up.
const settledAfter = 3 * time.Second

// handOver gives the leadership of all shards to other nodes, before this one stops.
func (s *shards) handOver(ctx context.Context, peers []mux.Peer) {
	var all sync.WaitGroup
	for _, h := range s.all() {
		if !h.leads.Load() {
			continue
		}
		all.Go(func() {
			sh, _ := s.table().Shard(h.id)
			to := successor(sh.Placement.Voters, peers)
			err := h.replica.TransferLeadership(ctx, to)
			if err != nil && to != "" && ctx.Err() == nil {
				err = h.replica.TransferLeadership(ctx, "")
			}
			if err != nil {
				s.logger.Debug("leadership was not handed over", "shard", h.id, "error", err)
			}
		})
	}
	all.Wait()
}

// successor returns the voter that has been connected longest, or "" where all are settled and raft may pick.
func successor(voters []wire.NodeID, peers []mux.Peer) wire.NodeID {
	var longest mux.Peer
	settled := true
	for _, p := range peers {
		if !slices.Contains(voters, p.Node) {
			continue
		}
		settled = settled && p.Connected && time.Since(p.Since) >= settledAfter
		if p.Connected && (longest.Node == "" || p.Since.Before(longest.Since)) {
			longest = p
		}
	}
	if settled {
		return ""
	}
	return longest.Node
}
