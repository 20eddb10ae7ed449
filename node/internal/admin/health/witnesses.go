package health

import (
	"context"
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/internal/router/peer"
)

// minWitnesses is the minimum number of other nodes with which a node compares its copy of the meta group, even if it
// has no replicas.
const minWitnesses = 4

// Witnesses queries the nodes with which this node compares its data. These are its neighbours and, if there are fewer
// than minWitnesses, the next nodes in the table.
func (c *Collector) Witnesses(ctx context.Context) []adminapi.ProcessStatus {
	table := c.local.Table()
	all, chosen := peer.Members(table), neighbours(table, c.local.ID)
	own := slices.IndexFunc(all, func(n cluster.Node) bool { return n.ID == c.local.ID })
	for i := 1; i < len(all) && len(chosen) <= minWitnesses; i++ {
		next := all[(own+i)%len(all)]
		if !slices.ContainsFunc(chosen, func(n cluster.Node) bool { return n.ID == next.ID }) {
			chosen = append(chosen, next)
		}
	}
	return c.queryBrief(ctx, chosen)
}
