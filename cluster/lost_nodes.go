package cluster

import "slices"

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
	if len(view.Wrong) > 0 && len(a.readyWithRoom(s)) > len(p.Voters)/2 {
		return s.place(func(p *Placement) { p.seat(view.Wrong[0]) })
	}
	if target := a.target(s); !slices.Equal(target, p.goal()) && (p.moves() || a.mayMove(s, target)) {
		return a.move(s, target)
	}
	if p.moves() {
		return a.advance(s, view)
	}
	return nil
}
