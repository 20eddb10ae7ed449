package edges

import (
	"context"
	"slices"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
)

// A client needs to know only a few edges to fail over. So a new edge is advertised to all clients only when fewer than
// enoughEdges of the edges that every client already knows are running.
const enoughEdges = 4

// RunAdvertiser calls advertise when this edge's clients should learn the list of edges again.
func (d *Directory) RunAdvertiser(ctx context.Context, advertise func([]cluster.Node)) error {
	known := d.List(d.self, "") // the edges that every client knows: they have been in every list since the last advertise call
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
