// Package failfast keeps a request on an isolated node from waiting for a leader that cannot be reached.
//
// The request's context carries the check to the code that waits for leaders. No route has to declare which groups it
// needs, and requests that do not need a lost quorum keep working. Refusing requests at the listener would also block
// local reads, and requests to the shards that the node can still reach.
//
// HTTP requests carry the check, because their callers can retry at another node. Background jobs do not carry it, so
// they wait out a short partition.
package failfast

import (
	"context"
	"errors"

	"github.com/quorate/quorate/wire"
)

// ErrIsolated is the cause of every error from [Quorums].
var ErrIsolated = errors.New("the node is isolated")

// Quorums reports which Raft groups are lost, which means that an isolated node cannot reach their quorum. A group
// whose quorum is reachable is not lost, even while it has no leader. The errors are of type [*wire.Error].
type Quorums interface {
	// Isolated returns why the node is isolated, or nil.
	Isolated() error
	// ShardLost returns the error of Isolated if the slot's shard is lost, and otherwise nil.
	ShardLost(wire.Slot) error
	// MetaLost is ShardLost for the meta group.
	MetaLost() error
}

type key struct{}

// With returns a context whose request does not wait for lost groups.
func With(ctx context.Context, q Quorums) context.Context { return context.WithValue(ctx, key{}, q) }

// Shard returns why the request should not wait for the shard of a slot, or nil.
func Shard(ctx context.Context, slot wire.Slot) error {
	if q, ok := ctx.Value(key{}).(Quorums); ok {
		return q.ShardLost(slot)
	}
	return nil
}

// Meta returns why the request should not wait for the meta group, or nil.
func Meta(ctx context.Context) error {
	if q, ok := ctx.Value(key{}).(Quorums); ok {
		return q.MetaLost()
	}
	return nil
}
