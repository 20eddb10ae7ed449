package cluster

import (
	"slices"

	"github.com/quorate/quorate/wire"
)

// maxMetaVoters limits the voters of the meta group, the raft group for the cluster's metadata. Five tolerate two
// failures, and each additional voter slows down every change.
const maxMetaVoters = 5

// initialShards divides the slots into the given number of shards, and places the replicas of each. Replicas and
// preferred leaders are spread evenly. A shard's replicas are in different zones if there are enough zones. The nodes
// must be sorted by id. The result is deterministic.
func initialShards(nodes []Node, shards, replicas int) []Shard {
	out := make([]Shard, shards)
	held := make(map[wire.NodeID]int)
	led := make(map[wire.NodeID]int)
	for i := range out {
		voters := choose(nodes, replicas, held)
		for _, id := range voters {
			held[id]++
		}
		leader := slices.MinFunc(voters, func(a, b wire.NodeID) int { return led[a] - led[b] })
		led[leader]++
		slices.Sort(voters)
		out[i] = Shard{
			ID:        wire.ShardID(i + 1),
			First:     wire.Slot(i * wire.Slots / shards),
			Last:      wire.Slot((i+1)*wire.Slots/shards - 1),
			Bootstrap: voters,
			Placement: Placement{Version: 1, Voters: voters, Preferred: leader},
		}
	}
	return out
}

// choose picks count nodes, or all nodes if there are fewer. It prefers the least used zone, then the node with the
// fewest replicas, then the lowest id. The map held has the number of replicas on each node.
func choose(nodes []Node, count int, held map[wire.NodeID]int) []wire.NodeID {
	zones := make(map[string]int)
	var chosen []wire.NodeID
	for len(chosen) < min(count, len(nodes)) {
		best := -1
		for i := range nodes {
			if slices.Contains(chosen, nodes[i].ID) {
				continue
			}
			if best < 0 || better(&nodes[i], &nodes[best], zones, held) {
				best = i
			}
		}
		chosen = append(chosen, nodes[best].ID)
		zones[nodes[best].Zone]++
	}
	return chosen
}

// better reports whether node a is a better choice than node b. The map zones has the number of replicas already chosen
// in each zone.
func better(a, b *Node, zones map[string]int, held map[wire.NodeID]int) bool {
	if d := zones[a.Zone] - zones[b.Zone]; d != 0 {
		return d < 0
	}
	return held[a.ID] < held[b.ID] // on a tie, the earlier node wins
}

// metaVoters returns the nodes that vote in the meta group. It normally picks an odd number, because an even number of
// voters tolerates no more failures than the odd number below it. For example, only three of four nodes vote. The
// exception is a cluster of two nodes. Both vote, so that every acknowledged change is on two disks.
func metaVoters(nodes []Node) []wire.NodeID {
	n := min(len(nodes), maxMetaVoters)
	if n > 2 && n%2 == 0 {
		n--
	}
	return choose(nodes, n, nil)
}

// acceptsReplicas reports whether a node can be given a replica now.
func (a *planner) acceptsReplicas(id wire.NodeID) bool {
	n, _ := a.Table.Node(id)
	return n.State == NodeJoined && a.Nodes[id].Up && !a.Nodes[id].Full
}

// chooseNeeded returns a node for a replica that the shard must have. The shard's remaining replicas are on the nodes
// in others. The parameter successor is the node that an operator named as the replacement. It is the first choice, if
// the replica fits there. Otherwise chooseNeeded returns the best other node.
//
// As a last resort, chooseNeeded picks a node whose disk is nearly full. A missing replica or a worse spread over zones
// is a greater risk than a nearly full disk.
func (a *planner) chooseNeeded(s *Shard, others []wire.NodeID, successor wire.NodeID) (wire.NodeID, bool) {
	if a.fits(s, successor) && !slices.Contains(others, successor) {
		return successor, true
	}
	best, found := a.choose(s, others, a.fits)
	if spacious, ok := a.choose(s, others, a.fitsEasily); ok && a.sameZonePairs(with(others, spacious)) <= a.sameZonePairs(with(others, best)) {
		return spacious, true
	}
	return best, found
}

// choose returns the best node for a new replica of a shard. The shard's remaining replicas are on the nodes in others.
// It considers only nodes for which hasSpace returns true. It prefers the zone with the fewest of the shard's replicas,
// then the node with the fewest replicas overall.
func (a *planner) choose(s *Shard, others []wire.NodeID, hasSpace func(*Shard, wire.NodeID) bool) (wire.NodeID, bool) {
	zones := a.zones(others)
	var best *Node
	for _, n := range a.Table.Nodes() {
		if hasSpace(s, n.ID) && !slices.Contains(others, n.ID) && (best == nil || better(&n, best, zones, a.held)) {
			best = &n
		}
	}
	if best == nil {
		return "", false
	}
	return best.ID, true
}

func (a *planner) zones(nodes []wire.NodeID) map[string]int {
	zones := map[string]int{}
	for _, id := range nodes {
		n, _ := a.Table.Node(id)
		zones[n.Zone]++
	}
	return zones
}

// sameZonePairs returns how many pairs of the nodes share a zone. Fewer pairs mean a better spread. A count of zones
// would not be enough: five replicas in three zones survive the loss of any zone if they are spread 2+2+1, but not if
// they are spread 3+1+1.
func (a *planner) sameZonePairs(nodes []wire.NodeID) (pairs int) {
	for _, n := range a.zones(nodes) {
		pairs += n * (n - 1) / 2
	}
	return pairs
}

// MetaVoters returns the nodes that should vote in the meta group. A node that has been down for long ([NodeLost])
// remains a voter only as long as no other node can replace it.
func (t *Table) MetaVoters() []wire.NodeID {
	joined, lost := t.rec.nodesIn(NodeJoined), t.rec.nodesIn(NodeLost)
	count := len(metaVoters(slices.Concat(joined, lost)))
	voters := choose(joined, count, nil)
	return append(voters, choose(lost, count-len(voters), nil)...)
}
