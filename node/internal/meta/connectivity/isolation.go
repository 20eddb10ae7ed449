package connectivity

import (
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/wire"
)

// isolated reports whether clients would be better off at the nodes that are away, if those run.
//
// A node cannot tell a partition from dead peers, and in the second case giving up its clients turns a
// partial outage into a total one. So the other side must have a quorum of more shards, and this side
// must also be the smaller one or have no shard at all. Of two sides, at most one is isolated.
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

// hasQuorum reports whether a Raft group can work without the nodes that are away. A live leader
// counts for more than the placement, which lags behind Raft's configuration.
func hasQuorum(voters, away []wire.NodeID, leader wire.NodeID) bool {
	return advantage(voters, away) > 0 || leader != "" && !slices.Contains(away, leader)
}

// advantage returns how many more of the nodes are reachable than away.
func advantage(nodes, away []wire.NodeID) int {
	lead := len(nodes)
	for _, id := range nodes {
		if slices.Contains(away, id) {
			lead -= 2
		}
	}
	return lead
}
