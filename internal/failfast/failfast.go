// Package failfast keeps a request on an isolated node from waiting for a leader that cannot be reached.
//
// The request's context carries the check to the places that wait for leaders. So no route declares
// what it needs, and whatever works without the lost quorums keeps working. Refusing at the port would
// also stop the reads that a local replica answers, and the shards that the node still reaches.
//
// HTTP requests carry the check, because their callers can use another node. Background jobs cannot,
// and wait through a short partition.
package failfast

import (
	"context"
	"errors"

	"github.com/quorate/quorate/wire"
)

// ErrIsolated is the cause of every error from [Quorums].
var ErrIsolated = errors.New("the node is isolated")

// Quorums says which Raft groups an isolated node has lost. Its errors are of type [*wire.Error].
// A group whose quorum is reachable is not lost, even while it has no leader.
type Quorums interface {
	// Isolated returns why the node is isolated, or nil.
	Isolated() error
	// ShardLost returns the same if the shard of the slot is lost, and otherwise nil.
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
