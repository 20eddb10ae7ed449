package connectivity

import (
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/wire"
)

// isolated reports whether clients would be better served by the unreachable nodes in away, assuming that those are
// running.
//
// A node cannot distinguish a partition from dead peers. If the peers are dead, sending clients away turns a partial
// outage into a total one. So two conditions must hold. The other side must have a quorum for more shards than this
// side. This side must also have fewer nodes, or no quorum for any shard. Of the two sides of a partition, at most one
// is isolated.
func isolated(nodes []cluster.Node, shards []cluster.Shard, away []wire.NodeID, leader func(wire.ShardID) wire.NodeID) bool {
	var here, there int
	for i := range shards {
		switch voters := shards[i].Placement.Voters; {
		case hasQuorum(voters, away, leader(shards[i].ID)):
			here++
		case advantage(voters, away) < 0:
			there++
		}
	}
	var serving []wire.NodeID
	for i := range nodes {
		if s := nodes[i].State; s == cluster.NodeJoined || s == cluster.NodeDraining {
			serving = append(serving, nodes[i].ID)
		}
	}
	return there > here && (here == 0 || advantage(serving, away) < 0)
}

// hasQuorum reports whether a Raft group can work without the unreachable nodes in away. A reachable leader overrides
// the voter list, which comes from the placement and lags behind Raft's configuration.
func hasQuorum(voters, away []wire.NodeID, leader wire.NodeID) bool {
	return advantage(voters, away) > 0 || leader != "" && !slices.Contains(away, leader)
}

// advantage returns the number of reachable nodes minus the number of unreachable ones.
func advantage(nodes, away []wire.NodeID) int {
	lead := len(nodes)
	for _, id := range nodes {
		if slices.Contains(away, id) {
			lead -= 2
		}
	}
	return lead
}
