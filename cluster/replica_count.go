package cluster

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/wire"
)

// SettingReplicas names the setting for [Policy.Replicas]. Change it only while [KnowsOperations]:
// the planner of an earlier version ignores it.
const SettingReplicas = "replicas"

// extend adds nodes to a target until it has want, or no node can take a replica.
func (a *arrangement) extend(s *Shard, target []wire.NodeID, want int) []wire.NodeID {
	for len(target) < want {
		next, ok := a.chooseNeeded(s, target, "")
		if !ok {
			break
		}
		target = with(target, next)
	}
	return target
}

// trim returns the shard's goal without the replicas beyond the setting. It keeps them while a node
// copies files, since they may have the only other copies. Without the setting, a cluster keeps what
// [Bootstrap.Replicas] gave it.
func (a *arrangement) trim(s *Shard) []wire.NodeID {
	target := s.Placement.goal()
	if a.Table.Setting(SettingReplicas) == "" || slices.ContainsFunc(those(target, s.Placement.votes), a.copiesFiles) {
		return target
	}
	unfit := func(id wire.NodeID) bool { return !a.takes(id) }
	learning := func(id wire.NodeID) bool { return !s.Placement.votes(id) }
	for len(target) > a.policy.Replicas {
		candidates := without(target, a.onlyFileHolder(those(target, s.Placement.votes)))
		target = without(target, slices.MinFunc(candidates, func(x, y wire.NodeID) int {
			return cmp.Or(
				trueFirst(unfit(x), unfit(y)),
				trueFirst(learning(x), learning(y)),
				a.crowding(without(target, x))-a.crowding(without(target, y)),
				trueFirst(a.filling(x), a.filling(y)),
				a.held[y]-a.held[x])
		}))
	}
	return target
}

// trueFirst is a comparison that sorts true before false.
func trueFirst(x, y bool) int {
	switch {
	case x == y:
		return 0
	case x:
		return -1
	default:
		return 1
	}
}
