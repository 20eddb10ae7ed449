package raftnet

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/wire"
)

// A response counts only within [Options.Round]. If a link cannot carry an append in that time, repeating the append
// never helps: the copies fill the send queue, heartbeats wait behind them, and the follower never catches up. So a bulky
// append is treated differently from a small one, whose loss is the likelier cause:
//
//   - It is sent once in each round.
//   - After a round without a response, a pipeline ends, and raft sends one append at a time. A pipeline's appends count
//     together, because it repeats them all.
//   - Such an append shrinks in each further round. The follower's next appends start at that size, and grow as long as
//     they are answered quickly.
//
// All this changes only the size and the timing of appends, which raft does not depend on. A link must still carry one
// entry in a round.

// bulkyBytes is the size above which an append is bulky. No append shrinks further. A smaller one is sent three times
// in a round, and a link that cannot carry those copies never drains its queue. So this size sets the slowest link over
// which a follower catches up: about 250 kbit/s for each shard that is behind.
const bulkyBytes = 8 << 10

func isBulky(m *raft.AppendEntriesRequest) bool { return appendSize(m) > bulkyBytes }

// appendLimits holds the size of appends for the followers that have not answered a larger one in time.
type appendLimits struct {
	mu    sync.Mutex
	bytes map[wire.NodeID]int
}

// of returns the follower's limit, which is at most ceiling.
func (l *appendLimits) of(follower wire.NodeID, ceiling int) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	if limit, ok := l.bytes[follower]; ok {
		return min(limit, ceiling)
	}
	return ceiling
}

// shrink truncates an unanswered append, and lowers the follower's limit. The append must have a new ID already, so
// that a late response to the longer one is dropped.
func (l *appendLimits) shrink(follower wire.NodeID, m *raft.AppendEntriesRequest) {
	limit := max(appendSize(m)/4, bulkyBytes)
	limitEntries(m, limit)
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.bytes == nil {
		l.bytes = map[wire.NodeID]int{}
	}
	l.bytes[follower] = limit
}

// answered raises the follower's limit after an append that used most of it, towards the size that would take two thirds
// of a round. The limit at most doubles. Smaller steps let it recover on a link with a long round trip.
func (l *appendLimits) answered(follower wire.NodeID, m *raft.AppendEntriesRequest, took, round time.Duration) {
	size, growth := appendSize(m), min(2, float64(round*2/3)/float64(took))
	l.mu.Lock()
	defer l.mu.Unlock()
	if limit, ok := l.bytes[follower]; ok && 2*size > limit && growth > 1 {
		l.bytes[follower] = int(growth * float64(max(limit, size)))
	}
}
