package edges

import (
	"context"
	"log/slog"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/router/propose"
	"github.com/quorate/quorate/wire"
)

// Reaper removes edges that stay down. Otherwise, edges that an orchestrator has replaced would block the upgrade to
// the next format level, and count against the limit on edges.
type Reaper struct {
	Meta      *cluster.Meta
	Directory *Directory
	After     time.Duration
	Logger    *slog.Logger
}

// Run removes dead edges until ctx is done. It counts downtime only in rounds in which this node leads the meta group,
// so an edge is not removed because this node was paused or partitioned.
func (r *Reaper) Run(ctx context.Context) error {
	var down map[wire.NodeID]time.Duration
	for clock.Sleep(ctx, reportInterval) == nil {
		before := down
		down = map[wire.NodeID]time.Duration{}
		for _, e := range r.Meta.Table().Edges() {
			if _, running := r.Directory.Running(e.ID); !r.Meta.IsLeader() || running || time.Since(r.Directory.last(e.ID).at) < missedReports*reportInterval {
				continue
			}
			if down[e.ID] = before[e.ID] + reportInterval; down[e.ID] > r.After {
				r.remove(ctx, e.ID)
			}
		}
	}
	return nil
}

func (r *Reaper) remove(ctx context.Context, id wire.NodeID) {
	ctx, cancel := context.WithTimeout(ctx, propose.Timeout)
	defer cancel()
	if propose.Meta(ctx, r.Meta, cluster.SetEdgeState{Node: id, To: cluster.NodeRemoved}) == nil { // else the next round retries
		r.Logger.Info("an edge that stayed down was removed", "peer", id, "after", r.After)
	}
}
