package rebalance

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/disk"
	"github.com/quorate/quorate/node/internal/peer"
	"github.com/quorate/quorate/node/internal/replicas"
	"github.com/quorate/quorate/wire"
)

// Disk reports how full this node's disk is.
type Disk interface {
	Level() disk.Level
	// Changed returns a channel that is closed at the next change of the level.
	Changed() <-chan struct{}
}

// Leaders transfers the leadership of shards from this node to others.
type Leaders struct {
	meta     *cluster.Meta
	replicas *replicas.Set
	disk     Disk
	statuses StatusFunc
	logger   *slog.Logger
}

// NewLeaders returns a Leaders for the replicas of a set.
func NewLeaders(meta *cluster.Meta, set *replicas.Set, own Disk, statuses StatusFunc, logger *slog.Logger) *Leaders {
	return &Leaders{meta: meta, replicas: set, disk: own, statuses: statuses, logger: logger}
}

// Run keeps leaders balanced until ctx is done. Each node transfers the shards that it leads and
// that another node should lead, one at a time.
func (l *Leaders) Run(ctx context.Context) error {
	ticks := time.NewTicker(IdleInterval)
	defer ticks.Stop()
	for changed, diskChanged := l.meta.Changed(), l.disk.Changed(); ; {
		select {
		case <-changed:
			if changed = l.meta.Changed(); !l.leadsUnpreferred() {
				continue
			}
		case <-ticks.C:
		case <-diskChanged:
			diskChanged = l.disk.Changed()
		case <-ctx.Done():
			return nil
		}
		l.balance(ctx)
	}
}

// leadsUnpreferred reports whether this node leads a shard whose preferred leader is another node.
func (l *Leaders) leadsUnpreferred() bool {
	return slices.ContainsFunc(l.replicas.All(), func(r *replicas.Replica) bool {
		sh, _ := l.meta.Table().Shard(r.ID)
		return r.Leads() && sh.Placement.Preferred != l.replicas.Self().Node
	})
}

// balance makes those transfers of [cluster.Plan] that concern this node. A node whose disk is
// full gives up every shard that a node with more room can lead.
func (l *Leaders) balance(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, peer.StatusTimeout)
	defer cancel()
	world := worldOf(l.meta.Table(), l.statuses(ctx))
	if own := l.disk.Level(); own != disk.Normal {
		for _, sh := range world.Table.Shards() {
			ready := slices.DeleteFunc(world.Shards[sh.ID].Ready, func(id wire.NodeID) bool { return levelOf(world.Nodes[id]) >= own })
			if len(ready) > 0 {
				l.transfer(ctx, sh.ID, ready[int(sh.ID)%len(ready)])
			}
		}
		return
	}
	for _, step := range cluster.Plan(world) {
		if move, ok := step.(cluster.TransferLeader); ok {
			l.transfer(ctx, move.Shard, move.To)
		}
	}
}

// transfer transfers the leadership of a shard, if this node has it.
func (l *Leaders) transfer(ctx context.Context, id wire.ShardID, to wire.NodeID) {
	r := l.replicas.Get(id)
	if r == nil || !r.Leads() || ctx.Err() != nil {
		return
	}
	if err := r.Raft.TransferLeadership(ctx, to); err != nil {
		l.logger.Debug("leadership transfer failed", "shard", id, "to", to, "error", err)
	}
}
