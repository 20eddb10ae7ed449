// Package failfast makes a request fail at once if it needs a Raft leader that this node cannot reach. That happens
// when the node is isolated (cut off from other nodes).
//
// The request's context carries a [Quorums] value. Code that waits for a leader checks that value. So no HTTP route has
// to declare which Raft groups it needs, and requests that need only reachable groups keep working. It would be simpler
// to refuse all requests at the listener. But that would also block local reads, and requests to the shards that the
// node can still reach.
//
// HTTP requests carry the value, because their callers can retry at another node. Background jobs do not carry it, so
// they wait out a short network partition instead of failing.
package failfast

import (
	"context"
	"errors"

	"github.com/quorate/quorate/wire"
)

// ErrIsolated is the cause of every error from [Quorums].
var ErrIsolated = errors.New("the node is isolated")

// Quorums reports which Raft groups are lost. A group is lost if this node is isolated and cannot reach a quorum of the
// group. A group whose quorum is reachable is not lost, even while it has no leader. The methods return errors of type
// [*wire.Error].
type Quorums interface {
	// Isolated returns why the node is isolated, or nil.
	Isolated() error
	// ShardLost returns the same error as Isolated if the shard that owns the slot (a hash bucket) is lost. Otherwise
	// it returns nil.
	ShardLost(wire.Slot) error
	// MetaLost is like ShardLost for the meta group, which holds the cluster's metadata.
	MetaLost() error
}

type key struct{}

// With returns a context whose request does not wait for lost groups.
func With(ctx context.Context, q Quorums) context.Context { return context.WithValue(ctx, key{}, q) }

// Shard returns an error if the request should not wait for the shard that owns the slot, because that shard is lost.
func Shard(ctx context.Context, slot wire.Slot) error {
	if q, ok := ctx.Value(key{}).(Quorums); ok {
		return q.ShardLost(slot)
	}
	return nil
}

// Meta returns an error if the request should not wait for the meta group, because that group is lost.
func Meta(ctx context.Context) error {
	if q, ok := ctx.Value(key{}).(Quorums); ok {
		return q.MetaLost()
	}
	return nil
}
