package cluster

// rebalance returns the next step of a rebalance operation. It turns automatic balancing on, or off if the operation is
// being cancelled. It then unpins the placements that an operator chose, one at a time, and waits until the planner has
// nothing left to do.
func (g adminOperation) rebalance() (Progress, error) {
	switch on := g.planner.policy.Balance; {
	case g.Cancel && on:
		return proposing(PutSetting{Key: settingBalance, Value: "off"})
	case g.Cancel:
		return Progress{Done: true}, nil
	case !on && g.Again:
		return Progress{}, errCancelled
	case !on:
		return proposing(PutSetting{Key: settingBalance})
	}
	var unsteady []Shard
	for s := range g.planner.shards() {
		if s.Placement.Pinned {
			return proposing(s.updatePlacement(func(p *Placement) { p.Pinned = false }))
		}
		if !g.planner.steady(s) {
			unsteady = append(unsteady, *s)
		}
	}
	return g.rebalanceProgress(unsteady)
}

// rebalanceProgress reports what the rebalancing is waiting for, if anything. The argument lists the shards that are
// moving, have no leader, or have a replica that lags or is on a full disk.
func (g adminOperation) rebalanceProgress(unsteady []Shard) (Progress, error) {
	switch {
	case Reshaping(g.planner.Table) != nil:
		return waiting("shard %d is being split or merged", Reshaping(g.planner.Table).Parents[0])
	case g.planner.moving > 0:
		return g.moveProgress(unsteady)
	case g.planner.unhealthyNode() != "":
		return waiting("waiting until node %s is up and has its files", g.planner.unhealthyNode())
	case len(unsteady) > 0:
		if full := filterNodes(unsteady[0].Placement.Voters, g.planner.full); len(full) > 0 {
			return waiting("shard %d waits for a node with room: the disk of node %s is full", unsteady[0].ID, full[0])
		}
		return waiting("shard %d waits for its replicas", unsteady[0].ID)
	case len(Arrange(g.planner.World))+len(Plan(g.planner.World)) > 0:
		return waiting("spreading replicas and leaders")
	}
	return Progress{Done: true}, nil
}
