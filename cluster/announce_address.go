package cluster

import "github.com/quorate/quorate/wire"

// Announce is the command that updates a node's addresses, its zone and the newest format level that it supports.
// Unlike [PutNode], it keeps the fields that other commands set, such as the node's state.
type Announce struct {
	Node      wire.NodeID `json:"node"`
	Addresses Addresses   `json:"addresses"`
	Zone      string      `json:"zone,omitempty"`
	FormatMax uint32      `json:"format_max"`
}

func (Announce) kind() string { return "announce" }

func (c Announce) apply(t *Table) Result {
	n, ok := t.Node(c.Node)
	if !ok {
		return refuse(RefusedNotFound, "there is no node %q", c.Node)
	}
	n.Addresses, n.Zone, n.FormatMax = c.Addresses, c.Zone, c.FormatMax
	return t.putNode(n)
}
