package cluster

import "slices"

// nodeStateChanges returns the commands that update the nodes' states. A joining or lost node becomes [NodeJoined] once
// it is up. A joined node becomes [NodeLost] once it has been down for [Policy.LostAfter].
func (a *planner) nodeStateChanges() (commands []Command) {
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

// repair returns the next command for a shard that has a diverged replica, needs different voters or is already moving.
// It returns nil if there is nothing to do now.
func (a *planner) repair(s *Shard) Command {
	p, view := &s.Placement, a.Shards[s.ID]
	if view.Leader == "" || Reshaping(a.Table).Ends(s.ID) {
		return nil
	}
	if len(view.Wrong) > 0 && len(a.readyWithSpace(s)) > len(p.Voters)/2 {
		return s.updatePlacement(func(p *Placement) { p.resetReplica(view.Wrong[0]) })
	}
	if target := a.target(s); !slices.Equal(target, p.goal()) && (p.isMoving() || a.mayMove(s, target)) {
		return a.move(s, target)
	}
	if p.isMoving() {
		return a.advance(s, view)
	}
	return nil
}
