package edges

import (
	"context"
	"slices"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
)

// A client needs only a few edges to survive the loss of its own. So all clients are told of a new edge
// only when fewer than enoughEdges of those that every client knows are running.
const enoughEdges = 4

// RunAdvertiser calls advertise when this edge's clients should learn the list of edges again.
func (d *Directory) RunAdvertiser(ctx context.Context, advertise func([]cluster.Node)) error {
	known := d.List(d.self, "") // listed at every sign-in since the last call
	for clock.Sleep(ctx, reportInterval) == nil {
		list := d.List(d.self, "")
		known = slices.DeleteFunc(known, func(n cluster.Node) bool { return !slices.Contains(list, n) })
		running := 0
		for i := range known {
			if _, ok := d.Running(known[i].ID); ok {
				running++
			}
		}
		if len(known) < len(list) && running < enoughEdges {
			advertise(list)
			known = list
		}
	}
	return nil
}
