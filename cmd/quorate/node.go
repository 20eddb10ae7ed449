package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/wire"
)

type nodeCmd struct {
	List    nodeListCmd    `cmd:"" help:"List the nodes."`
	Drain   nodeDrainCmd   `cmd:"" help:"Move all replicas off a node."`
	Remove  nodeRemoveCmd  `cmd:"" help:"Drain a node and take it out of the cluster, for ever."`
	Replace nodeReplaceCmd `cmd:"" help:"Give a node's replicas to another one, and remove it."`
}

type nodeListCmd struct {
	asking
	JSON bool `name:"json" help:"Print a line of JSON for each node."`
}

// Help is what --help adds.
func (nodeListCmd) Help() string {
	return `STATE is up, down, joining (it has not served yet), draining, or lost (it was down for so long that other nodes take its replicas).`
}

// listedNode is what scripts rely on.
type listedNode struct {
	Name     wire.NodeID `json:"name"`
	State    string      `json:"state"`
	Leads    int         `json:"leads"`
	Replicas int         `json:"replicas"`
	HTTP     string      `json:"http"`
	Zone     string      `json:"zone,omitempty"`
}

// Run lists.
func (c *nodeListCmd) Run(ctx context.Context, e *env) error {
	s, err := c.status(ctx, e)
	if err != nil {
		return err
	}
	var all []listedNode
	for _, n := range s.Nodes {
		one := listedNode{Name: n.ID, State: stateOf(&n), Leads: n.Leads, HTTP: cmp.Or(n.URL, n.HTTP), Zone: n.Zone}
		for _, sh := range s.Shards {
			if slices.Contains(sh.Voters, n.ID) || slices.ContainsFunc(sh.Replicas, func(r node.ReplicaStatus) bool { return r.Node == n.ID }) {
				one.Replicas++
			}
		}
		all = append(all, one)
	}
	return printList(e, c.JSON, all, "NODE\tSTATE\tLEADS\tREPLICAS\tZONE\tHTTP", func(n listedNode) []any {
		return []any{n.Name, n.State, n.Leads, n.Replicas, n.Zone, n.HTTP}
	})
}

type nodeDrainCmd struct {
	wishing
	Name        wire.NodeID `arg:"" help:"The node."`
	Cancel      bool        `help:"The node is to have replicas again."`
	FewerCopies bool        `help:"Also if fewer than three nodes are left: shards then have fewer copies."`
}

// Help is what --help adds.
func (nodeDrainCmd) Help() string {
	return "The node stays in the cluster, and its clients are asked to move. A restart needs no drain.\n\nExample: quorate node drain n4"
}

// Run drains.
func (c *nodeDrainCmd) Run(ctx context.Context, e *env) error {
	done := "node %s is drained"
	if c.Cancel {
		done = "node %s takes replicas again"
	}
	return c.grant(ctx, e, cluster.Wish{Do: cluster.Drain, Node: c.Name, Cancel: c.Cancel, Fewer: c.FewerCopies}, fmt.Sprintf(done, c.Name))
}

type nodeRemoveCmd struct {
	wishing
	Name        wire.NodeID `arg:"" help:"The node. It may be down."`
	FewerCopies bool        `help:"Also if fewer than three nodes are left: shards then have fewer copies."`
}

const removedText = "node %s is removed. If it still runs, it ends by itself. Wipe its directory, which has the cluster's keys; first move your profile.json out of it, if it is there"

// Help is what --help adds.
func (nodeRemoveCmd) Help() string {
	return "No data is lost: the node is removed when others have all its replicas. Until then \"quorate node drain NAME --cancel\" takes it back.\n\nExample: quorate node remove n4"
}

// Run removes.
func (c *nodeRemoveCmd) Run(ctx context.Context, e *env) error {
	return c.grant(ctx, e, cluster.Wish{Do: cluster.Remove, Node: c.Name, Fewer: c.FewerCopies}, fmt.Sprintf(removedText, c.Name))
}

type nodeReplaceCmd struct {
	wishing
	Name wire.NodeID `arg:"" help:"The node that goes. It may be down."`
	With wire.NodeID `required:"" placeholder:"NEW" help:"The node that takes its place. It has joined already."`
}

// Help is what --help adds.
func (nodeReplaceCmd) Help() string {
	return "Until it is done, \"quorate node drain NAME --cancel\" takes it back.\n\nExample: quorate node replace n3 --with n4"
}

// Run replaces.
func (c *nodeReplaceCmd) Run(ctx context.Context, e *env) error {
	return c.grant(ctx, e, cluster.Wish{Do: cluster.Remove, Node: c.Name, To: c.With}, fmt.Sprintf(removedText, c.Name))
}
