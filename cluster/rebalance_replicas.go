package cluster

import (
	"slices"

	"github.com/quorate/quorate/wire"
)

// unwell returns a node that counts and is down or lacks files. Until there is none, what is merely better waits.
func (a *arrangement) unwell() wire.NodeID {
	for _, n := range a.Table.rec.nodesIn(NodeJoined) {
		if !a.Nodes[n.ID].Up || a.Nodes[n.ID].LacksFiles {
			return n.ID
		}
	}
	return ""
}

// steady tells whether a shard is where it should be, with all its voters, none of them on a full disk.
func (a *arrangement) steady(s *Shard) bool {
	view := a.Shards[s.ID]
	return view.Leader != "" && !s.Placement.moves() && view.Follows == s.Placement.Version && len(without(s.Placement.Voters, view.Ready...)) == 0 &&
		!slices.ContainsFunc(s.Placement.Voters, a.full)
}

// improve returns a split, or moves that make replicas even, or what makes leaders even.
func (a *arrangement) improve() []Command {
	if s := a.toSplit(); s != nil {
		if !a.steady(s) {
			return nil
		}
		return []Command{halve(a.Table, s)}
	}
	if !a.policy.Balance {
		return nil
	}
	var commands []Command
	for s := range a.shards() {
		if target := a.evener(s); target != nil && a.mayMove(s, target) {
			commands = append(commands, a.move(s, target))
		}
	}
	if len(commands) > 0 {
		return commands
	}
	return a.evenLeaders()
}

// evener returns voters that are spread better over zones than the shard's, or as well with replicas
// spread more evenly; nil: there are none.
func (a *arrangement) evener(s *Shard) []wire.NodeID {
	p := &s.Placement
	if p.Pinned || !a.steady(s) {
		return nil
	}
	for _, from := range a.fullestFirst(p.Voters) {
		rest := without(p.Voters, from)
		to, ok := a.choose(s, rest, a.fitsEasily)
		target := with(rest, to)
		if more := a.crowding(p.Voters) - a.crowding(target); ok && (more > 0 || more == 0 && a.held[from] >= a.held[to]+2) {
			return target
		}
	}
	return nil
}

func (a *arrangement) fullestFirst(nodes []wire.NodeID) []wire.NodeID {
	return slices.SortedStableFunc(slices.Values(nodes), func(x, y wire.NodeID) int { return a.held[y] - a.held[x] })
}

func (s *Shard) prefer(node wire.NodeID) Command {
	return s.place(func(p *Placement) { p.Preferred = node })
}
