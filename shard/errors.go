package shard

import (
	"errors"
	"fmt"

	"github.com/quorate/quorate/wire"
)

// ErrOverloaded is the outcome of a command that was refused at once because the queue was full, or because the
// command's conversation had used up its share of the queue. It is also the outcome while the clock is not ready, or
// while Raft temporarily accepts no entries. The command was not proposed.
var ErrOverloaded = errors.New("shard: too many commands are waiting")

// ErrUncertain is the outcome of a command that was passed to Raft, but whose result is unknown. The command might
// still be applied, so proposing it again is safe only if repeating it is harmless.
var ErrUncertain = errors.New("shard: outcome unknown")

// ErrClosed is returned by calls on a closed replica. A command that gets it was not proposed.
var ErrClosed = errors.New("shard: replica is closed")

// ErrStorageFull is the outcome of a command while the node's disk is nearly full. The command was not proposed.
var ErrStorageFull = errors.New("shard: storage is full")

// ErrTooLarge is the outcome of a command that does not fit into an entry.
var ErrTooLarge = errors.New("shard: command is too large")

// NotLeaderError is returned by a replica that is not its shard's leader. A command that gets it was not proposed.
type NotLeaderError struct {
	Shard  wire.ShardID
	Leader wire.NodeID // empty while there is none
}

func (e *NotLeaderError) Error() string {
	if e.Leader == "" {
		return fmt.Sprintf("shard %d: not the leader, and none is known", e.Shard)
	}
	return fmt.Sprintf("shard %d: not the leader, which is %s", e.Shard, e.Leader)
}
