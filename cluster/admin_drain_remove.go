package cluster

import (
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/wire"
)

// Wish is something that an operator wants of nodes or shards. It is asked again and again
// until it is done, of any node: all that is remembered of it is in the table.
type Wish struct {
	Do     Work        `json:"do"`
	Node   wire.NodeID `json:"node,omitempty"` // that is drained or removed; of a move: that gives its replica
	To     wire.NodeID `json:"to,omitempty"`   // that gets the replicas
	Shards []Life      `json:"shards,omitempty"`

	Fewer  bool `json:"fewer,omitempty"`  // shards may end with fewer copies than they have
	Cancel bool `json:"cancel,omitempty"` // a drain, a move or balancing is to end
	Again  bool `json:"again,omitempty"`  // it has begun: if it was cancelled since, it does not begin anew
}

// Work is a kind of wish.
type Work string

// The kinds of wishes.
const (
	Drain     Work = "drain"
	Remove    Work = "remove"
	Rebalance Work = "rebalance"
	Move      Work = "move"
	Split     Work = "split"
	Merge     Work = "merge"
)

// Progress is how far a wish is.
type Progress struct {
	Done  bool           `json:"done"`
	Begun bool           `json:"begun,omitempty"` // the table knows of it
	Doing string         `json:"doing,omitempty"` // for people
	Left  int            `json:"left,omitempty"`  // shards that still move
	Bytes uint64         `json:"bytes,omitempty"` // of those
	Heirs []wire.ShardID `json:"heirs,omitempty"` // of a split or merge that is done

	Commands []Command `json:"-"` // to be proposed now
}

var errCancelled = errors.New("somebody has cancelled it")

// Next says how far a wish is, and what to propose for it. It is a pure function. An error
// says why the wish cannot be granted.
func (w Wish) Next(world World) (Progress, error) {
	if !KnowsLife(world.Table) {
		return Progress{}, ErrOldNodes
	}
	for _, id := range []wire.NodeID{w.Node, w.To} {
		if _, ok := world.Table.Node(id); id != "" && !ok {
			return Progress{}, fmt.Errorf("there is no node %s: \"quorate node list\" lists the nodes", id)
		}
	}
	if to, _ := world.Table.Node(w.To); to.State == NodeJoining {
		return Progress{Doing: fmt.Sprintf("node %s is still joining", to.ID)}, nil
	}
	g := granting{w, newArrangement(world)}
	switch {
	case (w.Do == Drain || w.Do == Remove) && w.Node != "":
		return g.drain()
	case w.Do == Rebalance:
		return g.rebalance()
	case len(w.Shards) > 0 && len(w.Shards) == map[Work]int{Move: 1, Split: 1, Merge: 2}[w.Do]:
		return g.ofShards()
	default:
		return Progress{}, fmt.Errorf("unknown operation %q, or its node or shards are missing", w.Do)
	}
}

type granting struct {
	Wish
	a *arrangement
}

func proposing(commands ...Command) (Progress, error) {
	return Progress{Commands: commands}, nil
}

func waiting(format string, args ...any) (Progress, error) {
	return Progress{Begun: true, Doing: fmt.Sprintf(format, args...)}, nil
}

func (g granting) drain() (Progress, error) {
	n, _ := g.a.Table.Node(g.Node)
	draining := n.State == NodeDraining
	switch {
	case n.State == NodeRemoved && g.Do != Remove:
		return Progress{}, fmt.Errorf("node %s was removed: the machine can only come back as a new node, with a join token", n.ID)
	case n.State == NodeRemoved, g.Cancel && !draining:
		return Progress{Done: true}, nil
	case g.Cancel:
		return proposing(SetNodeState{Node: n.ID, From: n.State, To: NodeJoined})
	case draining && (g.To == "" || g.To == n.Heir):
		return g.drained()
	case g.Again:
		return Progress{}, errCancelled
	}
	if err := g.checkDrain(); err != nil {
		return Progress{}, err
	}
	return proposing(SetNodeState{Node: n.ID, From: n.State, To: NodeDraining, Heir: g.To, Others: g.needed()})
}

// checkDrain says why the cluster cannot do without the node.
func (g granting) checkDrain() error {
	if g.To == g.Node {
		return fmt.Errorf("node %s cannot replace itself: if it has lost its disk, start it with --disk-lost, or let a new node join", g.To)
	}
	if g.To != "" && !g.a.takes(g.To) {
		return g.unfit()
	}
	if others := g.a.Table.rec.beside(g.Node); others < g.needed() {
		advice := "let another node join first, or drain or remove it with --fewer-replicas"
		if g.To != "" {
			advice = "let a new node join, and name that one with --with"
		}
		return fmt.Errorf("without node %s there are %d nodes for the %d copies of each shard: %s", g.Node, others, g.needed(), advice)
	}
	return nil
}

// needed is how many nodes have to stay. It goes by all shards: those of a node that drains already count on this one.
func (g granting) needed() (copies int) {
	if g.Fewer {
		return 0
	}
	for s := range g.a.shards() {
		copies = max(copies, len(s.Placement.goal()))
	}
	return copies
}

func (g granting) unfit() error {
	return fmt.Errorf("node %s cannot take replicas: it is down or draining, or its disk is full", g.To)
}

// drained follows a node that drains.
func (g granting) drained() (Progress, error) {
	if left := g.a.Table.rec.shardsOf(g.Node); len(left) > 0 {
		return g.moves(left)
	}
	for _, n := range g.a.Table.rec.nodesIn(NodeJoined) {
		switch {
		case !g.a.Nodes[n.ID].LacksFiles:
		case g.a.Nodes[g.Node].Up:
			return waiting("node %s copies files", n.ID)
		case !g.Fewer:
			return waiting("node %s copies files; \"node remove --fewer-replicas\" gives up those that only node %s has", n.ID, g.Node)
		}
	}
	switch {
	case len(g.a.MetaVoters) == 0 || slices.Contains(g.a.MetaVoters, g.Node):
		return waiting("node %s is handing over its vote in the meta group", g.Node)
	case g.Do == Remove:
		return proposing(SetNodeState{Node: g.Node, From: NodeDraining, To: NodeRemoved})
	}
	return Progress{Done: true}, nil
}

// moves describes shards that have to move.
func (g granting) moves(shards []Shard) (Progress, error) {
	p := Progress{Begun: true, Left: len(shards), Doing: "waiting for a node that is up and has room"}
	for _, s := range slices.Backward(shards) {
		view := g.a.Shards[s.ID]
		p.Bytes += view.Bytes
		switch behind := without(s.Placement.Target, view.CaughtUp...); {
		case view.Leader == "":
			p.Doing = fmt.Sprintf("shard %d has no leader", s.ID)
		case len(behind) > 0 && !g.a.Nodes[behind[0]].Up:
			p.Doing = fmt.Sprintf("shard %d waits for node %s, which is down", s.ID, behind[0])
		case len(behind) > 0:
			p.Doing = fmt.Sprintf("shard %d is being copied to node %s", s.ID, behind[0])
		case s.Placement.moves() || !slices.Equal(g.a.target(&s), s.Placement.Voters):
			p.Doing = fmt.Sprintf("shard %d is changing its voters", s.ID)
		}
	}
	return p, nil
}
