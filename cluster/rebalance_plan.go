package cluster

import (
	"iter"
	"time"

	"github.com/quorate/quorate/wire"
)

// Any cluster moves baseMoves shards at a time. A further move begins only if none of its nodes already
// sends or receives movesPerNode copies, so a large cluster rebuilds faster without loading any node more.
const baseMoves, movesPerNode = 4, 2

// Arrange returns what the leader of the meta group should propose next. It is a pure
// function, and a world that is as it should be gives nothing. Each command names the
// version that it replaces, so those of a leader that was deposed do no harm.
//
// The table is the desired state. A move of a replica is four versions of its shard's placement, each
// of which waits until the shard's leader has reconfigured Raft for the one before:
//
//  1. Add the new replica without a vote.
//  2. Promote it.
//  3. Demote the old replica.
//  4. Release it.
//
// The new voter comes first even when it replaces a dead one, because a group of two would not survive
// a lost disk. A node that gets a replica for the second time is a new server to Raft, so nothing
// relies on what it has forgotten.
//
// For disk space, a replica counts as its rows, its Raft log and its files, and moves under way count
// too. A node needs more free space to take a replica than to keep it, so replicas do not move back and
// forth.
func Arrange(w World) []Command {
	if !KnowsLife(w.Table) {
		return nil
	}
	a := newArrangement(w)
	if commands := a.states(); len(commands) > 0 {
		return commands
	}
	var commands []Command
	for s := range a.shards() {
		if c := a.repair(s); c != nil {
			commands = append(commands, c)
		}
	}
	if len(commands) == 0 {
		commands = a.evacuate()
	}
	switch {
	case len(commands) > 0 || a.moving > 0 || Reshaping(w.Table) != nil:
		return commands
	case a.unwell() == "":
		return a.improve()
	default:
		return nil
	}
}

// arrangement is a plan in the making.
type arrangement struct {
	World
	policy Policy
	held   map[wire.NodeID]int // replicas, once the moves so far have ended
	moving int
	copies map[wire.NodeID]int // the copies that a node sends or receives for those moves

	incoming map[wire.NodeID]uint64 // the bytes that those moves bring to a node
	shedding map[wire.NodeID]bool   // one of them takes a replica from the node
}

func newArrangement(w World) *arrangement {
	a := &arrangement{
		World: w, held: map[wire.NodeID]int{}, copies: map[wire.NodeID]int{}, incoming: map[wire.NodeID]uint64{}, shedding: map[wire.NodeID]bool{},
	}
	a.policy, _ = PolicyOf(w.Table)
	for s := range a.shards() {
		a.book(s, s.Placement.goal())
		if s.Placement.moves() && w.Shards[s.ID].Leader != "" { // one that is stuck holds up no other
			a.moving++
		}
	}
	return a
}

func (a *arrangement) shards() iter.Seq[*Shard] {
	return func(yield func(*Shard) bool) {
		all := a.Table.Shards()
		for i := 0; i < len(all) && yield(&all[i]); i++ {
		}
	}
}

// World is what a plan is made from: what should be, and what the nodes report.
type World struct {
	Table  *Table
	Shards map[wire.ShardID]ShardView
	Nodes  map[wire.NodeID]NodeView
	// MetaVoters are the nodes that vote in the meta group now.
	MetaVoters []wire.NodeID
}

// NodeView is what is known of a node now.
type NodeView struct {
	Up         bool
	Down       time.Duration // for how long it has not been, as far as the leader of the meta group has seen
	Full       bool          // its disk
	LacksFiles bool          // of the shards that it has got
	Disk       DiskSpace
	Freeing    bool // it has just deleted a replica, whose space may not show in Disk yet

	// A node with either of these should not lead.
	SlowDisk, ClockSkewed bool
}

// ShardView is what is known of a shard's replicas now.
type ShardView struct {
	Leader wire.NodeID   // empty while there is none
	Ready  []wire.NodeID // voters that are alive and have nearly all of the leader's log

	// Follows is the version of the placement that the leader has carried out: no node beside
	// its voters has a vote, or is about to get one.
	Follows  uint64
	CaughtUp []wire.NodeID // as Ready, with or without a vote
	Wrong    []wire.NodeID // whose replicas differ from most others

	Bytes    uint64  // on the leader's disk
	Commands float64 // a second, in the last minute
	Busy     float64 // the part of that time which apply took

	FileBytes uint64 // of its uploaded files, on each replica's disk
}
