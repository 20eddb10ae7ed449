package cluster

func (g adminOperation) rebalance() (Progress, error) {
	switch on := g.a.policy.Balance; {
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
	for s := range g.a.shards() {
		if s.Placement.Pinned {
			return proposing(s.updatePlacement(func(p *Placement) { p.Pinned = false }))
		}
		if !g.a.steady(s) {
			unsteady = append(unsteady, *s)
		}
	}
	return g.rebalanceProgress(unsteady)
}

func (g adminOperation) rebalanceProgress(unsteady []Shard) (Progress, error) {
	switch {
	case Reshaping(g.a.Table) != nil:
		return waiting("shard %d is being split or merged", Reshaping(g.a.Table).Parents[0])
	case g.a.moving > 0:
		return g.moveProgress(unsteady)
	case g.a.unhealthyNode() != "":
		return waiting("waiting until node %s is up and has its files", g.a.unhealthyNode())
	case len(unsteady) > 0:
		if full := filterNodes(unsteady[0].Placement.Voters, g.a.full); len(full) > 0 {
			return waiting("shard %d waits for a node with room: the disk of node %s is full", unsteady[0].ID, full[0])
		}
		return waiting("shard %d waits for its replicas", unsteady[0].ID)
	case len(Arrange(g.a.World))+len(Plan(g.a.World)) > 0:
		return waiting("spreading replicas and leaders")
	}
	return Progress{Done: true}, nil
}
