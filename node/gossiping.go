package node

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"slices"

	"github.com/quorate/quorate/cluster"
)

// settingGossipKey is the cluster's setting with the key of the gossip, once that was replaced.
// It counts instead of the one in the nodes' configurations.
const settingGossipKey = "gossip.key"

// gossiping is the part of a node that takes part in the gossip.
type gossiping struct{ *Node }

// open joins the gossip last, and so it leaves first: who is there serves clients.
func (n gossiping) open(context.Context) error {
	if n.env.Gossip == nil {
		return nil
	}
	own, _ := n.table().Node(n.cfg.Node)
	if i := slices.IndexFunc(n.cfg.Bootstrap.Nodes, func(b BootstrapNode) bool { return b.ID == own.ID }); i >= 0 {
		own.Addresses = n.cfg.Bootstrap.Nodes[i].node().Addresses // the table may still have the old ones
	}
	gossip, err := n.env.Gossip(cluster.Presence{Node: own.ID, Addresses: own.Addresses}, n.seeds)
	if err != nil {
		return fmt.Errorf("join the gossip: %w", err)
	}
	n.backend.gossip.Store(&gossip)
	n.parts.push("gossip", gossip.Close)
	var inUse string
	n.parts.run("key of the gossip", eachTable(n.meta, func(t *cluster.Table) {
		if next := t.Setting(settingGossipKey); next != inUse {
			inUse = next
			n.use(gossip, Gossip{Key: next})
		}
	}))
	return nil
}

func (n gossiping) seeds() (seeds []string) {
	for _, o := range n.present() {
		if o.ID != n.cfg.Node {
			seeds = append(seeds, o.Addresses.Gossip)
		}
	}
	return seeds
}

func (n gossiping) use(gossip cluster.Gossip, next Gossip) {
	key, err := next.key()
	if err == nil {
		err = gossip.UseKey(cluster.Secret(key))
	}
	if err != nil {
		n.env.Logger.Error("the gossip keeps its old key", "error", err)
		return
	}
	n.env.Logger.Info("the gossip has a new key")
}

// NewGossip returns settings with a new key.
func NewGossip() Gossip {
	key := make([]byte, gossipKeyBytes)
	_, _ = rand.Read(key) // never fails
	return Gossip{Key: base64.StdEncoding.EncodeToString(key)}
}

func newGossipKey() cluster.Command {
	return cluster.PutSetting{Key: settingGossipKey, Value: NewGossip().Key}
}
