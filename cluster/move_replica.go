package cluster

import (
	"slices"
	"time"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

// mayMove reports whether a shard may begin to move to a target now. Its leader sends the copies.
func (a *arrangement) mayMove(s *Shard, target []wire.NodeID) bool {
	busy := func(id wire.NodeID) bool { return a.copies[id] >= movesPerNode }
	return a.moving < baseMoves || !busy(a.Shards[s.ID].Leader) && !slices.ContainsFunc(without(target, s.Placement.Voters...), busy)
}

// move begins a move, or gives one another end.
func (a *arrangement) move(s *Shard, target []wire.NodeID) Command {
	a.moving++
	for _, id := range s.Placement.goal() {
		a.held[id]--
	}
	a.book(s, target)
	return s.place(func(p *Placement) { p.Target = target })
}

// book counts the replicas of a shard that has, or is moving to, the given voters.
func (a *arrangement) book(s *Shard, goal []wire.NodeID) {
	p := &s.Placement
	for _, id := range goal {
		a.held[id]++
		if !p.votes(id) {
			a.incoming[id] += a.footprint(s)
			if leader := a.Shards[s.ID].Leader; leader != "" {
				a.copies[leader]++
				a.copies[id]++
			}
		} else if a.Nodes[id].LacksFiles { // files follow the vote
			a.incoming[id] += a.Shards[s.ID].FileBytes
		}
	}
	for _, id := range without(slices.Concat(p.Voters, p.Nonvoters), goal...) {
		a.shedding[id] = true
	}
}

// target returns the voters that a shard needs. A node that is down keeps its replica
// until another node can take it: only draining and the setting make copies fewer.
func (a *arrangement) target(s *Shard) []wire.NodeID {
	p, kept := &s.Placement, a.trim(s)
	target := kept
	want := min(a.policy.Replicas, len(a.Table.rec.nodesIn(NodeJoined, NodeLost)))
	for _, id := range kept {
		n, _ := a.Table.Node(id)
		if n.State == NodeJoined && (p.votes(id) || a.Nodes[id].Down < giveUpAfter && !a.full(id)) {
			continue
		}
		rest := without(target, id)
		switch next, ok := a.chooseNeeded(s, rest, n.Heir); {
		case ok:
			target = with(rest, next)
		case n.State == NodeDraining && len(rest) >= want, mutant.On(mutant.LostReplicaDropped):
			target = rest
		case a.full(id) && !p.votes(id): // the copy cannot finish, so the voter that it was to replace stays
			target = rest
			if leaving := without(p.Voters, rest...); len(leaving) > 0 {
				target = with(rest, leaving[0])
			}
		}
	}
	return a.extend(s, target, want)
}

// giveUpAfter is how long a move waits for a node that was to get a replica.
const giveUpAfter = 30 * time.Second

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
		// One that is behind because its disk is full must not hold the move up: it is the next to go.
		behind := len(without(those(without(p.Voters, leaving...), a.full), view.Ready...))
		if rest := len(without(view.Ready, id)); rest+behind >= len(p.Target) && rest > (len(p.Voters)-1)/2 {
			return s.place(func(p *Placement) { p.demote(id) })
		}
	}
	if coming := those(p.Nonvoters, func(id wire.NodeID) bool { return slices.Contains(view.CaughtUp, id) }); len(coming) > 0 {
		return s.place(func(p *Placement) { p.promote(coming[0]) })
	}
	return nil
}
