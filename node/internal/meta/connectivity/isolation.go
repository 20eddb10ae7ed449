package connectivity

import (
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/wire"
)

// isolated reports whether this node is on the losing side of a network partition. That means that clients would be
// better served by the unreachable nodes, assuming that those are running.
//
// A node cannot distinguish a partition from dead peers. If the peers are dead, sending clients away turns a partial
// outage into a total one. So two conditions must hold. The other side must have a quorum for more shards than this
// side. This side must also have fewer nodes, or no quorum for any shard. Of the two sides of a partition, at most one
// is isolated.
func isolated(nodes []cluster.Node, shards []cluster.Shard, unreachableNodes []wire.NodeID, leader func(wire.ShardID) wire.NodeID) bool {
	var quorumsHere, quorumsThere int
	for i := range shards {
		switch voters := shards[i].Placement.Voters; {
		case hasQuorum(voters, unreachableNodes, leader(shards[i].ID)):
			quorumsHere++
		case advantage(voters, unreachableNodes) < 0:
			quorumsThere++
		}
	}
	var serving []wire.NodeID
	for i := range nodes {
		if s := nodes[i].State; s == cluster.NodeJoined || s == cluster.NodeDraining {
			serving = append(serving, nodes[i].ID)
		}
	}
	return quorumsThere > quorumsHere && (quorumsHere == 0 || advantage(serving, unreachableNodes) < 0)
}

// hasQuorum reports whether a Raft group can work without the unreachable nodes. If the group has a reachable leader,
// the result is true regardless of the voter list. That list comes from the cluster's metadata, and can lag behind
// Raft's own configuration.
func hasQuorum(voters, unreachableNodes []wire.NodeID, leader wire.NodeID) bool {
	return advantage(voters, unreachableNodes) > 0 || leader != "" && !slices.Contains(unreachableNodes, leader)
}

// advantage returns the number of reachable nodes minus the number of unreachable ones.
func advantage(nodes, unreachableNodes []wire.NodeID) int {
	lead := len(nodes)
	for _, id := range nodes {
		if slices.Contains(unreachableNodes, id) {
			lead -= 2
		}
	}
	return lead
}
