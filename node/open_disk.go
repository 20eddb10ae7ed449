package node

import (
	"context"

	"github.com/quorate/quorate/node/internal/rebalance"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/wire"
)

// runDiskJobs starts following the disks of the other nodes, and reclaiming space on this one.
func (n *Node) runDiskJobs() {
	statuses := rebalance.StatusFunc(n.status.Neighbours)
	n.diskWatch = rebalance.NewDiskWatch(rebalance.DiskWatchOptions{
		Table: n.meta.Table, Statuses: statuses, Disk: n.disk, Admission: n.admission,
		Notify: func(id wire.NodeID) {
			if id != n.cfg.Node {
				n.mux.CallAsync(id, route.MethodDiskChanged, nil, func([]byte, error) {})
			}
		},
	})
	n.parts.run("disk watch", n.diskWatch.Run)
	n.parts.run("disk space reclamation", func(ctx context.Context) error {
		return n.disk.RunReclaim(ctx, n.stores, func(ctx context.Context) error {
			return n.shards.TruncateLogs(ctx, statuses.AppliedByAll(ctx, n.meta.Table()))
		})
	})
}
