package cluster

import (
	"slices"

	"github.com/quorate/quorate/wire"
)

// maxMetaVoters bounds the meta group's voters: five survive the loss of two,
// and each further one makes every change slower.
const maxMetaVoters = 5

// spread cuts the slots into so many shards and places each on so many nodes,
// such that replicas and preferred leaders are even and a shard's replicas are
// in different zones where there are enough. The nodes are sorted by id; the
// same input gives the same output.
func spread(nodes []Node, shards, replicas int) []Shard {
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

// choose picks so many nodes, or all when there are fewer: zones not picked
// yet first, then those that hold least, then by id.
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

func better(a, b *Node, zones map[string]int, held map[wire.NodeID]int) bool {
	if d := zones[a.Zone] - zones[b.Zone]; d != 0 {
		return d < 0
	}
	return held[a.ID] < held[b.ID] // if equal, the earlier one stays
}

// metaVoters says which nodes vote in the meta group. An even group survives
// no more failures than the odd one below it, so of four nodes three vote; of
// two both do, so that what is acknowledged is on two disks.
func metaVoters(nodes []Node) []wire.NodeID {
	n := min(len(nodes), maxMetaVoters)
	if n > 2 && n%2 == 0 {
		n--
	}
	return choose(nodes, n, nil)
}

// takes tells whether a node can be given a replica now.
func (a *arrangement) takes(id wire.NodeID) bool {
	n, _ := a.Table.Node(id)
	return n.State == NodeJoined && a.Nodes[id].Up && !a.Nodes[id].Full
}

// chooseNeeded returns a node for a replica that the shard cannot do without: the heir, or else the
// best one. A filling disk is the last resort, since a missing replica or zone is the greater risk.
func (a *arrangement) chooseNeeded(s *Shard, others []wire.NodeID, heir wire.NodeID) (wire.NodeID, bool) {
	if a.fits(s, heir) && !slices.Contains(others, heir) {
		return heir, true
	}
	best, found := a.choose(s, others, a.fits)
	if roomy, ok := a.choose(s, others, a.fitsEasily); ok && a.crowding(with(others, roomy)) <= a.crowding(with(others, best)) {
		return roomy, true
	}
	return best, found
}

// choose returns the best node for a replica beside others, among those where it fits: one in
// the zone that has fewest of them, which holds least.
func (a *arrangement) choose(s *Shard, others []wire.NodeID, fits func(*Shard, wire.NodeID) bool) (wire.NodeID, bool) {
	zones := a.zones(others)
	var best *Node
	for _, n := range a.Table.Nodes() {
		if fits(s, n.ID) && !slices.Contains(others, n.ID) && (best == nil || better(&n, best, zones, a.held)) {
			best = &n
		}
	}
	if best == nil {
		return "", false
	}
	return best.ID, true
}

func (a *arrangement) zones(nodes []wire.NodeID) map[string]int {
	zones := map[string]int{}
	for _, id := range nodes {
		n, _ := a.Table.Node(id)
		zones[n.Zone]++
	}
	return zones
}

// crowding returns how many pairs of the nodes share a zone. Unlike the number of zones, it
// tells 2+2+1 replicas, which survive the loss of any zone, from 3+1+1.
func (a *arrangement) crowding(nodes []wire.NodeID) (pairs int) {
	for _, n := range a.zones(nodes) {
		pairs += n * (n - 1) / 2
	}
	return pairs
}

// MetaVoters returns the nodes that vote in the meta group while all is well. A lost node
// keeps its vote only while there is no other to take it.
func (t *Table) MetaVoters() []wire.NodeID {
	joined, lost := t.rec.nodesIn(NodeJoined), t.rec.nodesIn(NodeLost)
	count := len(metaVoters(slices.Concat(joined, lost)))
	voters := choose(joined, count, nil)
	return append(voters, choose(lost, count-len(voters), nil)...)
}
