package cluster

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/raftnet"
	"github.com/quorate/quorate/wire"
)

// Placement says which nodes should hold a shard. What raft's configuration
// says is the truth; a placement is where it should go next.
type Placement struct {
	Version   uint64        `json:"version"`
	Voters    []wire.NodeID `json:"voters"`
	Nonvoters []wire.NodeID `json:"nonvoters,omitempty"` // catching up, or leaving
	Preferred wire.NodeID   `json:"preferred,omitempty"` // the voter that should lead while all is well

	// Seats says with which version each node got its replica; absent: when the cluster began.
	// A node that gets one a second time is another server to raft, as after a lost disk.
	Seats map[wire.NodeID]uint32 `json:"seats,omitempty"`
	// Target are the voters at the end of the move that is under way, sorted.
	Target []wire.NodeID `json:"target,omitempty"`
	// Pinned says that an operator has chosen the place: balancing leaves it alone.
	Pinned bool `json:"pinned,omitempty"`
}

// Holds tells whether a node should have a replica.
func (p *Placement) Holds(node wire.NodeID) bool {
	return slices.Contains(p.Voters, node) || slices.Contains(p.Nonvoters, node)
}

func (p *Placement) votes(node wire.NodeID) bool { return slices.Contains(p.Voters, node) }

// storeBits is how many bits of a server's generation count the node's stores.
const storeBits = 10

// Server returns what a node's replica on one of its stores is to raft. Seat and store
// both only grow, so a replica without a memory never has the name of an earlier one.
func (p *Placement) Server(node wire.NodeID, store uint32) raftnet.Server {
	return raftnet.Server{Node: node, Generation: p.Seats[node]<<storeBits + store}
}

// StoreOf returns the generation of the store that a server is on.
func StoreOf(s raftnet.Server) uint32 { return s.Generation % (1 << storeBits) }

// Members returns the members that a shard's raft group should have, or the meta group.
func (t *Table) Members(id wire.ShardID) []raftnet.Member {
	sh, _ := t.Shard(id)
	p := sh.Placement
	if id == wire.MetaShard {
		p.Voters = t.MetaVoters()
	}
	var all []raftnet.Member
	for i := range t.rec.Nodes {
		if n := &t.rec.Nodes[i]; p.Holds(n.ID) || id == wire.MetaShard && n.State != NodeRemoved {
			_, _, store := t.rec.storeOf(n.ID)
			all = append(all, raftnet.Member{Server: p.Server(n.ID, store.Generation), Voter: slices.Contains(p.Voters, n.ID)})
		}
	}
	return all
}

func (p *Placement) hasMoved() bool { return len(p.Seats) > 0 || len(p.Target) > 0 || p.Pinned }

// moves tells whether a move is under way.
func (p *Placement) moves() bool { return len(p.Target)+len(p.Nonvoters) > 0 }

// goal returns the voters that the shard has when no move is under way any more.
func (p *Placement) goal() []wire.NodeID {
	if len(p.Target) > 0 {
		return p.Target
	}
	return p.Voters
}

// place returns the command that changes the shard's placement. Change gets a copy with the
// next version; it replaces slices, which are shared.
func (s *Shard) place(change func(*Placement)) Command {
	p := s.Placement
	p.Version++
	p.Seats = maps.Clone(p.Seats)
	change(&p)
	return SetPlacement{Shard: s.ID, Placement: p}
}

// seat gives a node a new, empty replica.
func (p *Placement) seat(node wire.NodeID) {
	if p.Seats == nil {
		p.Seats = map[wire.NodeID]uint32{}
	}
	p.Seats[node] = uint32(p.Version)
}

func (p *Placement) admit(node wire.NodeID) {
	p.Nonvoters = with(p.Nonvoters, node)
	if !mutant.On(mutant.OldSeat) { // a planted bug, see package mutant
		p.seat(node)
	}
}

func (p *Placement) promote(node wire.NodeID) {
	p.Voters, p.Nonvoters = with(p.Voters, node), without(p.Nonvoters, node)
}

func (p *Placement) demote(node wire.NodeID) {
	p.Voters, p.Nonvoters = without(p.Voters, node), with(p.Nonvoters, node)
	if p.Preferred == node {
		p.Preferred = ""
	}
}

func (p *Placement) release(node wire.NodeID) {
	p.Nonvoters = without(p.Nonvoters, node)
	delete(p.Seats, node)
}

// with returns a sorted copy that has the node.
func with(nodes []wire.NodeID, node wire.NodeID) []wire.NodeID {
	return slices.Sorted(slices.Values(append(without(nodes, node), node)))
}

// without returns a copy that lacks some nodes.
func without(nodes []wire.NodeID, some ...wire.NodeID) []wire.NodeID {
	return those(nodes, func(id wire.NodeID) bool { return !slices.Contains(some, id) })
}

// those returns a copy with the nodes of which something is true.
func those(nodes []wire.NodeID, is func(wire.NodeID) bool) []wire.NodeID {
	return slices.DeleteFunc(slices.Clone(nodes), func(id wire.NodeID) bool { return !is(id) })
}
