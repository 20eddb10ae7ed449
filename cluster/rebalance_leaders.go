package cluster

import (
	"slices"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

// A Step is something that the leader of a shard should do next. The set is
// closed: [TransferLeader].
type Step interface {
	step()
}

// TransferLeader asks a shard's leader to hand leadership to another voter.
type TransferLeader struct {
	Shard wire.ShardID
	From  wire.NodeID
	To    wire.NodeID
}

func (TransferLeader) step() {}

// maxTransfers bounds the transfers from one node in one plan. A shard takes no commands while it
// is being handed over, so a restarted node gets its shards back a few at a time.
const maxTransfers = 4

// Plan says which leaderships to hand over; [Arrange] plans all else. It is a pure function: the same world gives the
// same steps, in the order of the shards' ids, and a world that is as it
// should be gives none.
//
// A shard is led by the node its placement prefers. Where that one is not
// ready, the shard stays where it is, unless its leader leads at least two
// more shards than a ready voter does.
func Plan(w World) []Step {
	shards := slices.Clone(w.Table.Shards())
	slices.SortFunc(shards, func(a, b Shard) int { return int(a.ID) - int(b.ID) })

	led := make(map[wire.NodeID]int)
	for i := range shards {
		if leader := w.Shards[shards[i].ID].Leader; leader != "" {
			led[leader]++
		}
	}

	var steps []Step
	given := make(map[wire.NodeID]int)
	move := func(s *Shard, from, to wire.NodeID) {
		if given[from]++; given[from] > maxTransfers {
			return
		}
		led[from]--
		led[to]++
		steps = append(steps, TransferLeader{Shard: s.ID, From: from, To: to})
	}
	var homeless []*Shard
	for i := range shards {
		s, view := &shards[i], w.Shards[shards[i].ID]
		home := s.Placement.Preferred
		switch {
		case view.Leader == "" || view.Leader == home:
		case home == "" || !slices.Contains(w.fitToLead(s), home):
			homeless = append(homeless, s)
		default:
			move(s, view.Leader, home)
		}
	}
	for _, s := range homeless {
		view := w.Shards[s.ID]
		if to, ok := leastLed(s, w.fitToLead(s), led); ok && led[view.Leader] >= led[to]+2 {
			move(s, view.Leader, to)
		}
	}
	return steps
}

// readyWithRoom returns the ready voters of a shard whose disks are not full.
func (w World) readyWithRoom(s *Shard) []wire.NodeID {
	return those(w.Shards[s.ID].Ready, func(id wire.NodeID) bool { return !w.Nodes[id].Full })
}

// fitToLead returns those of them that have no slow disk and no skewed clock.
func (w World) fitToLead(s *Shard) []wire.NodeID {
	return those(w.readyWithRoom(s), func(id wire.NodeID) bool {
		return !w.Nodes[id].SlowDisk && !w.Nodes[id].ClockSkewed || mutant.On(mutant.ImpairedGetsLeaders)
	})
}

// leastLed returns the ready voter of the shard that leads the fewest shards.
func leastLed(s *Shard, ready []wire.NodeID, led map[wire.NodeID]int) (wire.NodeID, bool) {
	var best wire.NodeID
	for _, id := range s.Placement.Voters {
		if slices.Contains(ready, id) && (best == "" || led[id] < led[best]) {
			best = id
		}
	}
	return best, best != ""
}

// evenLeaders gives each shard a preferred leader, and takes one from a node that has two more than another.
func (a *arrangement) evenLeaders() (commands []Command) {
	led := a.Table.rec.preferences()
	for s := range a.shards() {
		if s.Placement.Preferred == "" {
			to := least(s.Placement.Voters, led)
			led[to]++
			commands = append(commands, s.prefer(to))
		}
	}
	if len(commands) > 0 {
		return commands
	}
	fewest := len(a.Table.Shards())
	for _, n := range a.Table.Nodes() {
		if a.takes(n.ID) {
			fewest = min(fewest, led[n.ID])
		}
	}
	for _, n := range a.Table.Nodes() {
		if len(commands) == 0 && led[n.ID] >= fewest+2 {
			commands = a.passOn(n.ID, led)
		}
	}
	return commands
}

// passOn finds the shortest chain of shards along which a leadership gets from a node to one
// with two fewer: the two need not have a shard in common.
func (a *arrangement) passOn(from wire.NodeID, led map[wire.NodeID]int) []Command {
	ways := map[wire.NodeID][]Command{from: nil}
	for queue := []wire.NodeID{from}; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		if led[from] >= led[at]+2 {
			return ways[at]
		}
		for s := range a.shards() {
			if s.Placement.Preferred != at || s.Placement.Pinned {
				continue
			}
			for _, to := range s.Placement.Voters {
				if _, seen := ways[to]; !seen && a.takes(to) {
					ways[to], queue = append(slices.Clip(ways[at]), s.prefer(to)), append(queue, to)
				}
			}
		}
	}
	return nil
}
