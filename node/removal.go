package node

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/identity"
)

// removalEvery is how often a node that drains looks whether it has lost a link.
const removalEvery = 100 * time.Millisecond

// errRemoved is what operators are told by a removed node until it has ended.
var errRemoved = errors.New(identity.WasRemoved + " from the cluster, and ends")

// removal is the part of a node that finds out that it was removed. Its own table seldom says so:
// the others end their links with it as soon as theirs do.
type removal struct{ *Node }

// near tells whether the node drains, as each does before it is removed, or is beyond that.
func (n removal) near() bool {
	own, _ := n.table().Node(n.cfg.Node)
	return own.State == cluster.NodeDraining || own.State == cluster.NodeRemoved
}

// run asks the others whenever the node loses a link while it drains.
func (n removal) run(ctx context.Context) error {
	for losses := n.mux.Metrics().Losses; ; {
		changed := n.meta.Changed()
		var look <-chan time.Time
		if n.near() {
			look = time.After(removalEvery)
			if now := n.mux.Metrics().Losses; now != losses {
				losses = now
				n.happened(ctx)
			}
		}
		select {
		case <-look:
		case <-changed:
		case <-ctx.Done():
			return nil
		}
	}
}

// happened asks the others whether this node was removed, and ends it if one says so.
func (n removal) happened(ctx context.Context) bool {
	if company(n).removed(n.cfg.Node) {
		return true // the watch over the store's identity ends it
	}
	ctx, cancel := context.WithTimeout(ctx, askStores)
	defer cancel()
	var all sync.WaitGroup
	for _, id := range company(n).others() {
		all.Go(func() {
			a, err := admission(n).askOne(ctx, id, nil)
			if err == nil && a.Removed && !n.early.removed.Swap(true) {
				marking(n).refuses(id, identity.Answer{Removed: true}, 0)
			}
			if err == nil && (a.Removed || a.Sure) {
				cancel()
			}
		})
	}
	all.Wait()
	return n.early.removed.Load()
}
