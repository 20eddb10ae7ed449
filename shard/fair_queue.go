package shard

import (
	"time"

	"github.com/quorate/quorate/shard/kernel"
)

// Outcome is the final status of a command. It holds either a result or an error. All replicas agree on a result, which
// might be a refusal. An error is local to this replica.
type Outcome struct {
	Result kernel.Result
	Err    error
}

// call is a submitted command with its completion callback.
type call struct {
	key      uint64 // identifies the command's conversation or user; see [KeyOf]
	cmd      []byte
	done     func(Outcome)
	priority priority
}

// usage counts commands and their bytes against the queue's limits.
type usage struct{ calls, bytes int }

// queue holds commands until they are packed into an entry. Its limits cover both waiting and in-flight commands, so a
// slow disk or a slow apply cannot make the backlog grow without bound. It is not safe for concurrent use.
type queue struct {
	maxCalls, maxBytes int // limits of the whole queue
	packCalls          int // limit of one entry, in commands
	packBytes          int // limit of one entry, in bytes
	commandBytes       int // limit of one command, in bytes

	waiting      []call // the live elements start at head
	head         int
	waitingBytes int
	demand       demand    // counts the waiting calls by priority
	due          time.Time // when waiting background commands stop waiting for others; see [BackgroundKey]
	pending      usage     // waiting and in flight
	byKey        map[uint64]usage
}

func newQueue(o Options) *queue {
	return &queue{
		maxCalls: o.MaxPending, maxBytes: o.MaxPendingBytes,
		packCalls: o.PackCommands, packBytes: o.PackBytes, commandBytes: o.CommandBytes,
		byKey: make(map[uint64]usage),
	}
}

// keyLimitDivisor limits the commands with the same key to a quarter of the queue.
const keyLimitDivisor = 4

// push adds a call, or returns ErrTooLarge or ErrOverloaded. A key's first pending command is exempt from the per-key
// limit, so that a tight limit cannot starve a key.
func (q *queue) push(c call) error {
	size := len(c.cmd)
	if size > q.commandBytes {
		return ErrTooLarge
	}
	if q.pending.calls+1 > q.maxCalls || q.pending.bytes+size > q.maxBytes {
		return ErrOverloaded
	}
	used := q.byKey[c.key]
	if used.calls > 0 && (used.calls+1 > q.maxCalls/keyLimitDivisor || used.bytes+size > q.maxBytes/keyLimitDivisor) {
		return ErrOverloaded
	}
	q.byKey[c.key] = usage{used.calls + 1, used.bytes + size}
	q.pending.calls++
	q.pending.bytes += size
	q.waitingBytes += size
	q.demand.add(c.priority, 1)
	if c.priority == priorityBackground && q.len() == q.demand.total() {
		q.due = time.Now().Add(backgroundDelay)
	}
	q.waiting = append(q.waiting, c)
	return nil
}

// len returns the number of waiting calls.
func (q *queue) len() int { return len(q.waiting) - q.head }

// full reports whether the waiting calls fill an entry.
func (q *queue) full() bool { return q.len() >= q.packCalls || q.waitingBytes >= q.packBytes }

// delay returns how much longer the waiting calls may wait before they are proposed. Only background commands wait.
func (q *queue) delay() time.Duration {
	if q.demand.total() > 0 || q.full() {
		return 0
	}
	return time.Until(q.due)
}

// take appends the next entry's worth of calls to batch, in order.
func (q *queue) take(batch []call) []call {
	size := 0
	for q.head < len(q.waiting) && len(batch) < q.packCalls {
		c := &q.waiting[q.head]
		if size += len(c.cmd); size > q.packBytes && len(batch) > 0 {
			break
		}
		q.waitingBytes -= len(c.cmd)
		q.demand.add(c.priority, -1)
		batch = append(batch, *c)
		*c = call{}
		q.head++
	}
	q.compact()
	return batch
}

// compact reclaims the consumed prefix of the slice, which would otherwise grow forever.
func (q *queue) compact() {
	switch {
	case q.head == len(q.waiting):
		q.waiting, q.head = q.waiting[:0], 0
	case q.head > len(q.waiting)/2:
		n := copy(q.waiting, q.waiting[q.head:])
		clear(q.waiting[n:])
		q.waiting, q.head = q.waiting[:n], 0
	}
}

// release frees the queue capacity that a completed batch used.
func (q *queue) release(batch []call) {
	for i := range batch {
		c := &batch[i]
		q.pending.calls--
		q.pending.bytes -= len(c.cmd)
		used := q.byKey[c.key]
		if used.calls == 1 {
			delete(q.byKey, c.key)
			continue
		}
		q.byKey[c.key] = usage{used.calls - 1, used.bytes - len(c.cmd)}
	}
}
