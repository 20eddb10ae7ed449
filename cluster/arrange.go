package cluster

import (
	"iter"
	"slices"
	"time"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

// maxMoves is how many shards move at a time: each is copied whole.
const maxMoves = 4

// Arrange returns what the leader of the meta group should propose next. It is a pure
// function, and a world that is as it should be gives nothing. Each command names the
// version that it replaces, so those of a leader that was deposed do no harm.
func Arrange(w World) []Command {
	if !KnowsLife(w.Table) {
		return nil
	}
	a := newArrangement(w)
	if commands := a.states(); len(commands) > 0 {
		return commands
	}
	var commands []Command
	for s := range a.shards() {
		if c := a.repair(s); c != nil {
			commands = append(commands, c)
		}
	}
	switch {
	case len(commands) > 0 || a.moving > 0 || Reshaping(w.Table) != nil:
		return commands
	case a.unwell() == "":
		return a.improve()
	default:
		return nil
	}
}

// arrangement is a plan in the making.
type arrangement struct {
	World
	policy Policy
	held   map[wire.NodeID]int // replicas, once the moves so far have ended
	moving int
}

func newArrangement(w World) *arrangement {
	a := &arrangement{World: w, held: map[wire.NodeID]int{}}
	a.policy, _ = PolicyOf(w.Table)
	for s := range a.shards() {
		for _, id := range s.Placement.goal() {
			a.held[id]++
		}
		if s.Placement.moves() && w.Shards[s.ID].Leader != "" { // one that is stuck holds up no other
			a.moving++
		}
	}
	return a
}

func (a *arrangement) shards() iter.Seq[*Shard] {
	return func(yield func(*Shard) bool) {
		all := a.Table.Shards()
		for i := 0; i < len(all) && yield(&all[i]); i++ {
		}
	}
}

// states notes which nodes have come, are lost, or are back.
func (a *arrangement) states() (commands []Command) {
	for _, n := range a.Table.Nodes() {
		switch view := a.Nodes[n.ID]; {
		case view.Up && (n.State == NodeJoining || n.State == NodeLost):
			commands = append(commands, SetNodeState{Node: n.ID, From: n.State, To: NodeJoined})
		case n.State == NodeJoined && a.policy.LostAfter > 0 && view.Down >= a.policy.LostAfter:
			commands = append(commands, SetNodeState{Node: n.ID, From: n.State, To: NodeLost})
		}
	}
	return commands
}

// repair returns the next step of a shard that cannot stay as it is, or nil.
func (a *arrangement) repair(s *Shard) Command {
	p, view := &s.Placement, a.Shards[s.ID]
	if view.Leader == "" || Reshaping(a.Table).Ends(s.ID) {
		return nil
	}
	if len(view.Wrong) > 0 && len(view.Ready) > len(p.Voters)/2 {
		return s.place(func(p *Placement) { p.seat(view.Wrong[0]) })
	}
	if target := a.target(p); !slices.Equal(target, p.goal()) && (p.moves() || a.moving < maxMoves) {
		return a.move(s, target)
	}
	if p.moves() {
		return a.advance(s, view)
	}
	return nil
}

// move begins a move, or gives one another end.
func (a *arrangement) move(s *Shard, target []wire.NodeID) Command {
	a.moving++
	for _, id := range s.Placement.goal() {
		a.held[id]--
	}
	for _, id := range target {
		a.held[id]++
	}
	return s.place(func(p *Placement) { p.Target = target })
}

// target returns the voters that a shard needs. A node that is down keeps its replica
// until another node can take it: only draining makes copies fewer.
func (a *arrangement) target(p *Placement) []wire.NodeID {
	target := p.goal()
	want := min(DefaultReplicas, len(a.Table.rec.nodesIn(NodeJoined, NodeLost)))
	for _, id := range p.goal() {
		n, _ := a.Table.Node(id)
		voter := slices.Contains(p.Voters, id)
		if n.State == NodeJoined && (voter || a.Nodes[id].Down < giveUpAfter) {
			continue
		}
		rest := without(target, id)
		if next, ok := a.choose(rest, n.Heir); ok {
			target = with(rest, next)
		} else if n.State == NodeDraining && len(rest) >= want {
			target = rest
		}
	}
	for len(target) < want {
		next, ok := a.choose(target, "")
		if !ok {
			break
		}
		target = with(target, next)
	}
	return target
}

// giveUpAfter is how long a move waits for a node that was to get a replica.
const giveUpAfter = 30 * time.Second

// takes tells whether a node can be given a replica now.
func (a *arrangement) takes(id wire.NodeID) bool {
	n, _ := a.Table.Node(id)
	return n.State == NodeJoined && a.Nodes[id].Up && !a.Nodes[id].Full
}

// choose returns the best node for a replica beside others: the heir, or else one in
// the zone that has fewest of them, which holds least.
func (a *arrangement) choose(others []wire.NodeID, heir wire.NodeID) (wire.NodeID, bool) {
	zones := a.zones(others)
	var best *Node
	for _, n := range a.Table.Nodes() {
		switch {
		case !a.takes(n.ID) || slices.Contains(others, n.ID):
		case n.ID == heir:
			return heir, true
		case best == nil || better(&n, best, zones, a.held):
			best = &n
		}
	}
	if best == nil {
		return "", false
	}
	return best.ID, true
}

func (a *arrangement) zones(nodes []wire.NodeID) map[string]int {
	zones := map[string]int{}
	for _, id := range nodes {
		n, _ := a.Table.Node(id)
		zones[n.Zone]++
	}
	return zones
}

// advance returns the next step of a move, or nil while it has to wait. One voter changes at
// a time, and only when the group has followed the step before:
//
//	{a b c}  admit  {a b c (d)}  promote  {a b c d}  demote  {a b (c) d}  release  {a b d}
//
// Only a node that is released deletes its replica.
func (a *arrangement) advance(s *Shard, view ShardView) Command {
	p, goal := &s.Placement, s.Placement.goal()
	if mutant.On(mutant.TwoVotersAtOnce) { // a planted bug, see package mutant
		return s.place(func(p *Placement) { p.Voters, p.Target, p.Preferred = goal, nil, "" })
	}
	if view.Follows != p.Version {
		return nil
	}
	if gone := without(p.Nonvoters, goal...); len(gone) > 0 {
		return s.place(func(p *Placement) { p.release(gone[0]) })
	}
	if absent := without(without(goal, p.Voters...), p.Nonvoters...); len(absent) > 0 {
		return s.place(func(p *Placement) { p.admit(absent[0]) })
	}
	if slices.Equal(p.Voters, goal) {
		return s.place(func(p *Placement) { p.Target = nil })
	}
	return a.changeVoter(s, view)
}

// changeVoter gives a vote or takes one. The new voter comes first, also in place of a node that is down:
// it has caught up, and a group of two would not survive a lost disk.
func (a *arrangement) changeVoter(s *Shard, view ShardView) Command {
	p := &s.Placement
	well := func(id wire.NodeID) bool { return a.Nodes[id].Up && !a.Nodes[id].Full }
	leaving := without(p.Voters, p.Target...)
	if slices.ContainsFunc(without(without(p.Voters, leaving...), view.Ready...), well) {
		return nil // a voter that stays has not got its vote yet, or is behind
	}
	if len(p.Voters) > len(p.Target) {
		id := slices.Concat(without(leaving, view.Ready...), leaving)[0]
		// Only those count who say that they vote: one that died before it got its vote leaves two.
		if rest := len(without(view.Ready, id)); rest >= len(p.Target) && rest > (len(p.Voters)-1)/2 {
			return s.place(func(p *Placement) { p.demote(id) })
		}
	}
	if coming := those(p.Nonvoters, func(id wire.NodeID) bool { return slices.Contains(view.CaughtUp, id) }); len(coming) > 0 {
		return s.place(func(p *Placement) { p.promote(coming[0]) })
	}
	return nil
}
