package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/wire"
)

// Ticket lets one node join. Its secret is in no log or snapshot.
type Ticket struct {
	Hash  string      `json:"hash"`           // SHA-256 of the secret, in hexadecimal
	Until int64       `json:"until"`          // milliseconds since 1970
	Node  wire.NodeID `json:"node,omitempty"` // who has used it
	Edge  bool        `json:"edge,omitempty"` // it admits only an edge

	Scope *EdgeScope `json:"scope,omitempty"` // of that edge; may be nil
}

// maxTickets is how many tickets may be good at a time.
const maxTickets = 1000

// Invite adds a ticket, and forgets those that have ended.
type Invite struct {
	Ticket Ticket `json:"ticket"`
	Now    int64  `json:"now"` // of who proposes, milliseconds since 1970
}

func (Invite) kind() string { return "invite" }

func (c Invite) apply(t *Table) Result {
	if _, there := t.Ticket(c.Ticket.Hash); there {
		return Result{}
	}
	good := slices.DeleteFunc(slices.Clone(t.rec.Tickets), func(k Ticket) bool { return k.Until < c.Now })
	if len(good) >= maxTickets {
		return refuse(RefusedLimit, "there are %d tokens already: wait until some have ended", maxTickets)
	}
	t.rec.Tickets = slices.Concat(good, []Ticket{c.Ticket})
	return Result{}
}

// Ticket returns the ticket with a hash.
func (t *Table) Ticket(hash string) (Ticket, bool) {
	i := slices.IndexFunc(t.rec.Tickets, func(k Ticket) bool { return k.Hash == hash })
	if i < 0 {
		return Ticket{}, false
	}
	return t.rec.Tickets[i], true
}

// JoinedGeneration is that of the first store of a node that joins: 1 is for founders.
const JoinedGeneration = 2

// Join uses a ticket up and adds a node; the ticket names it afterwards. Until the node has
// served it may ask again with the same store, since the answer can be lost.
type Join struct {
	Hash  string `json:"hash"`
	Now   int64  `json:"now"`
	Node  Node   `json:"node"` // without an id it gets the next free one of n1, n2 …, or of e1, e2 …
	Store string `json:"store"`
	// Lost says that the node is one of the cluster which has lost its directory. Only the ticket changes.
	Lost bool `json:"lost,omitempty"`
}

func (Join) kind() string { return "join" }

func (c Join) apply(t *Table) Result {
	ticket, ok := t.Ticket(c.Hash)
	if !ok || ticket.Until < c.Now {
		return refuse(RefusedNotFound, "the token has ended, or is not of this cluster: make another with \"quorate cluster token\", and for an edge add --role edge")
	}
	if ticket.Node != "" {
		if c.isRetry(t, ticket.Node) {
			return Result{}
		}
		return refuse(RefusedConflict, "node %s has used this token: make another with \"quorate cluster token\", and for an edge add --role edge", ticket.Node)
	}
	var res Result
	if ticket.Edge {
		c.Node.ID = cmp.Or(c.Node.ID, t.freeName("e", len(t.rec.Edges)+len(t.rec.RemovedEdges)))
		res = c.addEdge(t, ticket.Scope)
	} else {
		c.Node.ID = cmp.Or(c.Node.ID, t.freeName("n", len(t.rec.Nodes)))
		res = c.add(t)
	}
	if res.Refusal == "" {
		i := slices.Index(t.rec.Tickets, ticket)
		ticket.Node = c.Node.ID
		t.rec.Tickets = put(t.rec.Tickets, i, true, ticket)
	}
	return res
}

// isRetry reports whether the command is from the machine that has used the ticket, and that has not served yet.
func (c Join) isRetry(t *Table, id wire.NodeID) bool {
	if e, ok := t.Edge(id); ok {
		return e.JoinID == c.Store && e.State == NodeJoining
	}
	n, _ := t.Node(id)
	s, _ := t.Store(id)
	return s.ID == c.Store && n.State == NodeJoining
}

func (c Join) add(t *Table) Result {
	n := c.Node
	if c.Lost {
		if known, ok := t.Node(n.ID); !ok || known.State == NodeRemoved {
			return refuse(RefusedNotFound, "the cluster has no node %s: say with --name whose disk is lost, or join without --disk-lost", n.ID)
		}
		return Result{}
	}
	n.State = NodeJoining
	store := Store{Node: n.ID, ID: c.Store, Generation: JoinedGeneration}
	if err := errors.Join(store.check(), t.checkNewcomer(&n)); err != nil {
		return refuse(RefusedInvalid, "%v", err)
	}
	if res := t.putNode(n); res.Refusal != "" {
		return res
	}
	i, _ := findStore(t.rec.Stores, n.ID)
	t.rec.Stores = put(t.rec.Stores, i, false, store)

	t.rec.WantShards = len(t.rec.nodesIn(NodeJoined, NodeJoining))
	return Result{}
}

func (t *Table) freeName(prefix string, after int) wire.NodeID {
	for number := after + 1; ; number++ {
		id := wire.NodeID(fmt.Sprintf("%s%d", prefix, number))
		if _, taken := t.Node(id); !taken && !t.IsEdge(id) {
			return id
		}
	}
}

var errOldProgram = errors.New("this program is older than the cluster's: upgrade it")

// checkNewcomer refuses a name that any node ever had, and a program that reads less than all others do.
func (t *Table) checkNewcomer(n *Node) error {
	if t.IsEdge(n.ID) {
		return fmt.Errorf("there is an edge %s, or was: choose another name", n.ID)
	}
	if _, taken := t.Node(n.ID); taken {
		return fmt.Errorf("there is a node %s, or was: choose another name, or say --disk-lost if this is that storage node", n.ID)
	}
	if !slices.ContainsFunc(t.rec.Nodes, func(o Node) bool { return o.State != NodeRemoved && o.FormatMax <= n.FormatMax }) {
		return errOldProgram
	}
	return nil
}

// nodesIn returns the nodes that are in one of some states.
func (r *record) nodesIn(states ...NodeState) []Node {
	return slices.DeleteFunc(slices.Clone(r.Nodes), func(n Node) bool { return !slices.Contains(states, n.State) })
}

// beside counts the other nodes that have replicas or may get some.
func (r *record) beside(id wire.NodeID) int {
	return len(slices.DeleteFunc(r.nodesIn(NodeJoined, NodeLost), func(n Node) bool { return n.ID == id }))
}
