package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/wire"
)

// ofShards grants a move, a split or a merge.
func (g granting) ofShards() (Progress, error) {
	var shards []Shard
	for s := range g.a.shards() {
		if slices.Contains(g.Shards, s.Life()) {
			shards = append(shards, *s)
		}
	}
	switch {
	case g.Do == Merge && g.Shards[0] == g.Shards[1]:
		return Progress{}, errors.New("a shard cannot be merged with itself")
	case len(shards) < len(g.Shards):
		return g.succeeded()
	case g.Do == Move:
		return g.move(&shards[0])
	case g.Do == Split:
		return g.reshape(halve(g.a.Table, &shards[0]), shards)
	default:
		return g.reshape(Reshape{Epoch: g.a.Table.Epoch(), Parents: []wire.ShardID{shards[0].ID, shards[1].ID}}, shards)
	}
}

// succeeded looks for the heirs of shards that are not there any more.
func (g granting) succeeded() (Progress, error) {
	var heirs []wire.ShardID
	for s := range g.a.shards() {
		if s.Origin == nil || len(s.Origin.Parents) != len(g.Shards) ||
			slices.ContainsFunc(g.Shards, func(l Life) bool { return !slices.Contains(s.Origin.Parents, l) }) {
			continue
		}
		if heirs = append(heirs, s.ID); g.a.Shards[s.ID].Leader == "" {
			return waiting("shard %d is electing a leader", s.ID)
		}
	}
	if len(heirs) == 0 || g.Do == Move {
		return Progress{}, errors.New("the shards have changed in the meantime: see \"quorate shard list\"")
	}
	return Progress{Done: true, Heirs: heirs}, nil
}

// reshape brings the parents onto the same nodes, and has them sealed.
func (g granting) reshape(c Reshape, parents []Shard) (Progress, error) {
	if err := c.check(g.a.Table.Shards()); err != nil {
		return Progress{}, err
	}
	first, last := &parents[0], &parents[len(parents)-1]
	switch now := Reshaping(g.a.Table); {
	case now != nil:
		return waiting("shard %d is sealed", now.Parents[0])
	case first.Placement.moves() || last.Placement.moves():
		return g.moves(parents)
	case !g.a.steady(first) || !g.a.steady(last):
		return waiting("waiting until all replicas are up and have caught up")
	case !slices.Equal(first.Placement.Voters, last.Placement.Voters):
		return proposing(
			first.place(func(p *Placement) { p.Pinned = true }),
			last.place(func(p *Placement) { p.Pinned, p.Target = true, first.Placement.Voters }))
	}
	return proposing(c)
}

// move gives a node a replica of a shard, and then the leadership.
func (g granting) move(s *Shard) (Progress, error) {
	p := &s.Placement
	switch {
	case g.Cancel:
		return g.stay(s)
	case p.moves():
		progress, err := g.moves([]Shard{*s})
		progress.Begun = slices.Contains(p.Target, g.To)
		return progress, err
	case !g.a.takes(g.To):
		return Progress{}, g.unfit()
	case !p.Holds(g.To):
		return g.beginMove(s)
	case g.Node != "" && p.Holds(g.Node):
		return Progress{}, fmt.Errorf("node %s has a replica of shard %d already", g.To, s.ID)
	case p.Preferred != g.To || !p.Pinned:
		return proposing(s.place(func(p *Placement) { p.Preferred, p.Pinned = g.To, true }))
	case g.a.Nodes[g.To].SlowDisk || g.a.Nodes[g.To].ClockSkewed:
		return waiting("node %s has a slow disk or a wrong clock, and leads the shard once it has recovered", g.To)
	case g.a.Shards[s.ID].Leader != g.To:
		return waiting("transferring leadership to node %s", g.To)
	}
	return Progress{Done: true}, nil
}

func (g granting) beginMove(s *Shard) (Progress, error) {
	if g.Again {
		return Progress{}, errCancelled
	}
	if !g.a.fits(s, g.To) {
		return Progress{}, fmt.Errorf("node %s has no room for the %d MiB of shard %d: free some space, or choose another node", g.To, g.a.footprint(s)>>20, s.ID)
	}
	voters := s.Placement.Voters
	after := func(from wire.NodeID) []wire.NodeID { return with(without(voters, from), g.To) }
	from := cmp.Or(g.Node, slices.MaxFunc(g.a.fullestFirst(voters), func(x, y wire.NodeID) int {
		return g.a.crowding(after(y)) - g.a.crowding(after(x))
	}))
	if !slices.Contains(voters, from) {
		return Progress{}, fmt.Errorf("node %s has no replica of shard %d: it is on %v", from, s.ID, voters)
	}
	return proposing(s.place(func(p *Placement) { p.Target, p.Pinned = after(from), true }))
}

// stay ends a move as soon as the shard has the right number of voters. What must move goes on.
func (g granting) stay(s *Shard) (Progress, error) {
	p := &s.Placement
	switch {
	case !p.moves():
		return Progress{Done: true}, nil
	case !slices.Equal(g.a.target(&Shard{ID: s.ID, Placement: Placement{Voters: p.Voters}}), p.Voters):
		return Progress{}, fmt.Errorf("shard %d has to move: it lacks a replica, or has one on a node that is draining or lost", s.ID)
	case len(p.Voters) == len(p.Target) && !slices.Equal(p.Voters, p.Target):
		return proposing(s.place(func(p *Placement) { p.Target, p.Pinned = p.Voters, true }))
	}
	return g.moves([]Shard{*s})
}
