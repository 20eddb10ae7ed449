package cluster

import (
	"slices"

	"github.com/quorate/quorate/wire"
)

// unhealthyNode returns a joined node that is down or lacks uploaded files. It returns "" if there is no such node.
// Optional moves and splits wait while any node is unhealthy.
func (a *planner) unhealthyNode() wire.NodeID {
	for _, n := range a.Table.rec.nodesIn(NodeJoined) {
		if !a.Nodes[n.ID].Up || a.Nodes[n.ID].LacksFiles {
			return n.ID
		}
	}
	return ""
}

// steady reports whether a shard has a leader, matches its placement and is not moving. All its voters must be ready,
// and none may have a full disk.
func (a *planner) steady(s *Shard) bool {
	view := a.Shards[s.ID]
	return view.Leader != "" && !s.Placement.isMoving() && view.Follows == s.Placement.Version && len(without(s.Placement.Voters, view.Ready...)) == 0 &&
		!slices.ContainsFunc(s.Placement.Voters, a.full)
}

// improve returns optional work. In order of priority, that is a split, moves that balance replicas, or changes that
// balance leaders.
func (a *planner) improve() []Command {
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
		if target := a.rebalanceTarget(s); target != nil && a.mayMove(s, target) {
			commands = append(commands, a.move(s, target))
		}
	}
	if len(commands) > 0 {
		return commands
	}
	return a.balanceLeaders()
}

// rebalanceTarget returns a better set of voters for the shard, or nil. A set is better if it improves the zone spread,
// or keeps the zone spread and evens out the replica counts.
func (a *planner) rebalanceTarget(s *Shard) []wire.NodeID {
	p := &s.Placement
	if p.Pinned || !a.steady(s) {
		return nil
	}
	for _, from := range a.mostReplicasFirst(p.Voters) {
		rest := without(p.Voters, from)
		to, ok := a.choose(s, rest, a.fitsEasily)
		target := with(rest, to)
		if zoneGain := a.sameZonePairs(p.Voters) - a.sameZonePairs(target); ok && (zoneGain > 0 || zoneGain == 0 && a.held[from] >= a.held[to]+2) {
			return target
		}
	}
	return nil
}

func (a *planner) mostReplicasFirst(nodes []wire.NodeID) []wire.NodeID {
	return slices.SortedStableFunc(slices.Values(nodes), func(x, y wire.NodeID) int { return a.held[y] - a.held[x] })
}

func (s *Shard) prefer(node wire.NodeID) Command {
	return s.updatePlacement(func(p *Placement) { p.Preferred = node })
}
