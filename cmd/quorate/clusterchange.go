package main

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node"
)

type clusterTokenCmd struct {
	asking
	TTL  time.Duration `name:"ttl" default:"1h" help:"For how long it is good."`
	JSON bool          `name:"json" help:"Print JSON."`
}

// Help is what --help adds.
func (clusterTokenCmd) Help() string {
	return "Whoever has the token can become a node and read everything: hand it on like a password.\n\nOn the new machine: quorate serve --join TOKEN --dir /var/lib/quorate"
}

// Run prints a token.
func (c *clusterTokenCmd) Run(ctx context.Context, e *env) error {
	i := node.Invitation{Seconds: int64(c.TTL.Seconds())}
	if err := c.operate(ctx, e, question{method: http.MethodPost, path: "/v1/cluster/tokens", body: i}, &i); err != nil {
		return err
	}
	if c.JSON {
		return e.printJSON(i)
	}
	_, err := fmt.Fprintln(e.stdout, i.Token)
	return err
}

type clusterRebalanceCmd struct {
	wishing
	Cancel bool `help:"Begin no more moves for the sake of balance, until the next rebalance. Those under way are finished."`
}

// Help is what --help adds.
func (clusterRebalanceCmd) Help() string {
	return `The cluster does this by itself after a node has joined. The command waits for it, and also frees shards that "quorate shard move" has put somewhere.`
}

// Run rebalances.
func (c *clusterRebalanceCmd) Run(ctx context.Context, e *env) error {
	done := "replicas and leaders are even"
	if c.Cancel {
		done = "the cluster does not balance itself any more"
	}
	return c.grant(ctx, e, cluster.Wish{Do: cluster.Rebalance, Cancel: c.Cancel}, done)
}

type clusterSetCmd struct {
	asking
	Settings map[string]string `arg:"" optional:"" mapsep:"none" help:"NAME=VALUE; NAME= is its default. Without any, all are shown."`
	JSON     bool              `name:"json" help:"Print a line of JSON for each setting."`
}

// Help is what --help adds.
func (clusterSetCmd) Help() string { return "Example: quorate cluster set lost.after=30m" }

// Run changes settings, and shows them.
func (c *clusterSetCmd) Run(ctx context.Context, e *env) error {
	q := question{method: http.MethodGet, path: "/v1/cluster/settings"}
	if len(c.Settings) > 0 {
		q.method, q.body = http.MethodPatch, c.Settings
	}
	var now struct{ Settings []cluster.PolicySetting }
	if err := c.operate(ctx, e, q, &now); err != nil {
		return err
	}
	return printList(e, c.JSON, now.Settings, "SETTING\tVALUE\tMEANING", func(s cluster.PolicySetting) []any { return []any{s.Name, s.Value, s.Help} })
}

type clusterRotateKeyCmd struct{ asking }

// Help is what --help adds.
func (clusterRotateKeyCmd) Help() string {
	return "All nodes get it from the cluster, without a restart. Removing a node does the same."
}

// Run replaces the key.
func (c *clusterRotateKeyCmd) Run(ctx context.Context, e *env) error {
	if err := c.operate(ctx, e, question{method: http.MethodPost, path: "/v1/cluster/gossip-key"}, new(struct{})); err != nil {
		return err
	}
	e.say("the gossip has a new key")
	return nil
}
