package membership

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/identity"
	"github.com/quorate/quorate/wire"
)

const (
	// linkPollInterval is how often a draining node checks whether it has lost a link.
	linkPollInterval = 100 * time.Millisecond
	// removalQueryTimeout bounds one round of queries to the peers.
	removalQueryTimeout = time.Second
)

// ErrRemoved is the error that a removed node returns to operators until it has stopped.
var ErrRemoved = errors.New(identity.WasRemoved + " from the cluster, and is stopping")

// RemovalOptions configure a [RemovalWatch].
type RemovalOptions struct {
	Self  wire.NodeID
	Peers *PeerList
	Meta  *cluster.Meta
	// LostLinks counts the links to peers that were lost so far.
	LostLinks func() uint64
	// Query asks a peer what it knows about this node.
	Query func(context.Context, wire.NodeID) (identity.Answer, error)
	// Stop stops the node. It is called once, with the peer that reported the removal.
	Stop func(reporter wire.NodeID)
}

// RemovalWatch detects that this node was removed from the cluster. The node's own table rarely shows the removal,
// because peers close their links as soon as they have applied it.
type RemovalWatch struct {
	opts     RemovalOptions
	reported atomic.Bool
}

// NewRemovalWatch returns a watch that [RemovalWatch.Run] starts.
func NewRemovalWatch(opts RemovalOptions) *RemovalWatch { return &RemovalWatch{opts: opts} }

// Reported reports whether a peer has said that this node was removed.
func (w *RemovalWatch) Reported() bool { return w.reported.Load() }

// Leaving reports whether this node is removed or draining, which always precedes
// a removal.
func (w *RemovalWatch) Leaving() bool {
	own, _ := w.opts.Meta.Table().Node(w.opts.Self)
	return own.State == cluster.NodeDraining || own.State == cluster.NodeRemoved
}

// Run queries the peers whenever the node loses a link while it is leaving.
func (w *RemovalWatch) Run(ctx context.Context) error {
	for lost := w.opts.LostLinks(); ; {
		changed := w.opts.Meta.Changed()
		var poll <-chan time.Time
		if w.Leaving() {
			poll = time.After(linkPollInterval)
			if now := w.opts.LostLinks(); now != lost {
				lost = now
				w.Check(ctx)
			}
		}
		select {
		case <-poll:
		case <-changed:
		case <-ctx.Done():
			return nil
		}
	}
}

// Check asks the peers whether this node was removed, and stops it if one says so.
func (w *RemovalWatch) Check(ctx context.Context) bool {
	if w.opts.Peers.IsRemoved(w.opts.Self) {
		return true // the store identity watch stops the node
	}
	ctx, cancel := context.WithTimeout(ctx, removalQueryTimeout)
	defer cancel()
	var all sync.WaitGroup
	for _, id := range w.opts.Peers.Others() {
		all.Go(func() {
			a, err := w.opts.Query(ctx, id)
			if err == nil && a.Removed && !w.reported.Swap(true) {
				w.opts.Stop(id)
			}
			if err == nil && (a.Removed || a.Sure) {
				cancel()
			}
		})
	}
	all.Wait()
	return w.reported.Load()
}
