package scale

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/wire"
)

// table is Markdown with one or more tables.
type table struct{ strings.Builder }

func (t *table) header(cells ...string) {
	t.WriteString("\n")
	t.row(cells...)
	t.WriteString("|---|" + strings.Repeat("--:|", len(cells)-1) + "\n")
}

func (t *table) row(cells ...string) { t.WriteString("| " + strings.Join(cells, " | ") + " |\n") }

// share is the bytes that one node has sent and received.
type share struct {
	node        wire.NodeID
	bytes, mean float64 // the mean is that of its role
}

func anyRole(wire.NodeID) bool      { return true }
func isStorage(id wire.NodeID) bool { return !isEdge(id) }

func (c *cost) busiest(hasRole func(wire.NodeID) bool) (most share) {
	var sum, nodes float64
	for id, kinds := range c.Nodes {
		if !hasRole(id) {
			continue
		}
		var bytes float64
		for _, b := range kinds {
			bytes += b
		}
		if sum, nodes = sum+bytes, nodes+1; bytes > most.bytes {
			most.node, most.bytes = id, bytes
		}
	}
	most.mean = sum / nodes
	return most
}

// costTables has a column for each cluster.
func costTables(all []costs) string {
	var out table
	cells := func(first string, cell func(*costs) string) []string {
		row := []string{first}
		for i := range all {
			row = append(row, cell(&all[i]))
		}
		return row
	}
	header := func(title string) {
		out.header(cells(title, func(c *costs) string { return fmt.Sprint(c.Nodes, " nodes") })...)
	}
	row := func(name, format string, value func(*costs) float64) {
		out.row(cells(name, func(c *costs) string { return fmt.Sprintf(format, value(c)) })...)
	}
	byKind := func(title string, kinds func(*costs) map[string]float64) {
		header(title)
		for _, kind := range mainKinds(all, kinds) {
			row(kind, "%.0f", func(c *costs) float64 { return max(kinds(c)[kind], 0) })
		}
	}

	header("Cost")
	row("Edges", "%.0f", func(c *costs) float64 { return float64(c.Edges) })
	row("Shards", "%.0f", func(c *costs) float64 { return float64(c.Shards) })
	works := []struct {
		name string
		of   func(*costs) *cost
	}{
		{"Send", func(c *costs) *cost { return &c.Send }},
		{"Logout and login", func(c *costs) *cost { return &c.Login }},
		{"Search", func(c *costs) *cost { return &c.Search }},
	}
	for _, work := range works {
		row(work.name+": peer messages", "%.1f", func(c *costs) float64 { return work.of(c).Messages })
		row(work.name+": peer bytes", "%.0f", func(c *costs) float64 { return work.of(c).Bytes })
		row(work.name+": syncs", "%.1f", func(c *costs) float64 { return max(work.of(c).Syncs, 0) })
		row(work.name+": busiest storage node against the mean", "%.1f", func(c *costs) float64 {
			most := work.of(c).busiest(isStorage)
			return most.bytes / most.mean
		})
	}
	machines := func(c *costs) float64 { return float64(c.Nodes + c.Edges) }
	row("Idle second: peer messages sent by a machine", "%.0f", func(c *costs) float64 { return c.Idle.Messages / machines(c) })
	row("Idle second: syncs of a machine", "%.2f", func(c *costs) float64 { return c.Idle.Syncs / machines(c) })
	row("Idle second: bytes in and out, mean storage node", "%.0f", func(c *costs) float64 { return c.Idle.busiest(isStorage).mean })
	row("Idle second: bytes in and out, busiest storage node", "%.0f", func(c *costs) float64 { return c.Idle.busiest(isStorage).bytes })
	row("Idle second: bytes in and out, busiest edge", "%.0f", func(c *costs) float64 { return c.Idle.busiest(isEdge).bytes })

	for _, work := range works {
		byKind(work.name+": bytes", func(c *costs) map[string]float64 { return work.of(c).Kinds })
	}
	byKind("Idle second of the busiest storage node: bytes", func(c *costs) map[string]float64 { return c.Idle.Nodes[c.Idle.busiest(isStorage).node] })
	byKind("Idle second of the busiest edge: bytes", func(c *costs) map[string]float64 { return c.Idle.Nodes[c.Idle.busiest(isEdge).node] })
	return out.String()
}

// mainKinds returns the kinds that have a hundredth of some cluster's bytes, the largest first.
func mainKinds(all []costs, kinds func(*costs) map[string]float64) []string {
	weights := map[string]float64{}
	for i := range all {
		var sum float64
		for _, bytes := range kinds(&all[i]) {
			sum += bytes
		}
		for kind, bytes := range kinds(&all[i]) {
			if bytes >= sum/100 {
				weights[kind] = max(weights[kind], bytes)
			}
		}
	}
	return slices.SortedFunc(maps.Keys(weights), func(a, b string) int { return cmp.Compare(weights[b], weights[a]) })
}
