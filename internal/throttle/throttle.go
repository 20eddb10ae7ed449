// Package throttle limits the bulk work of a node, such as snapshots, backups and the deletion of expired messages, so
// that this work does not slow down requests.
//
// Callers estimate the processor time of their work from the number of rows and bytes. They do not measure the elapsed
// time, because it would include waits for a slow network.
package throttle

import (
	"context"
	"sync"
	"time"
)

const (
	// processorShare limits bulk work to 1/processorShare of the node's processor time.
	processorShare = 8
	// burst is how much unused budget can accumulate. The saved budget lets a small job run without waiting.
	burst = 20 * time.Millisecond
	// minDelay is the shortest sleep. Shorter delays are added up until they reach minDelay, because sleeping itself
	// costs processor time.
	minDelay = 3 * time.Millisecond

	// A node is busy if it had at least busyRate foreground events (see [NewLimiter]) per second, measured over at
	// least sampleTime.
	busyRate   = 10
	sampleTime = 250 * time.Millisecond
)

// Streaming returns the estimated work of reading rows and storing them elsewhere.
func Streaming(rows, bytes int) time.Duration {
	return time.Duration(rows)*2*time.Microsecond + time.Duration(bytes)*5*time.Nanosecond
}

// Replicated returns the work to charge for a Raft command, given the time that one replica takes to apply it. A node
// can delay only the commands of the shards that it leads. But the node also applies commands as a follower, so it
// applies the commands of about three times as many shards as it leads. To cover that work, each command that the node
// can delay is charged three times.
func Replicated(apply time.Duration) time.Duration { return 3 * apply }

// Limiter is a token bucket that all bulk work of a node shares. It delays nothing while the node is idle.
//
// Each job is charged for one short step at a time, so a request never waits long behind bulk work:
//
//   - A compaction of the state store is charged its measured time, in slices of 0.5 ms.
//   - A snapshot is charged for every 64 KiB. That allows about 25 MB/s for each processor with large rows, and 5 MB/s
//     with rows of 100 bytes. A backup gets half of those rates.
//   - Retention is charged for each step that deletes a backlog of expired messages, and for the scan that applies an
//     app's retention period to the app's conversations. Retention is not delayed on a full disk. The scan is also not
//     delayed if it mostly lengthens retention periods, because messages would expire under their old period during the
//     delay.
//   - Search is charged for building its Bloom filters, and for loading the filters of recently searched conversations
//     into memory. That loading is not delayed in the first 10 s after a replica opens.
//   - A shard is charged for loading its timers and the filter of its keys in the background.
type Limiter struct {
	processors int
	events     func() uint64

	mu        sync.Mutex
	paidAt    time.Time // the time at which all work charged so far is within the limit
	sampledAt time.Time
	sampled   uint64 // the result of events() at sampledAt
	busy      bool
}

// NewLimiter returns a limiter for a node. The function events returns a running total of the node's foreground
// activity, such as appends to the Raft log.
func NewLimiter(processors int, events func() uint64) *Limiter {
	return &Limiter{processors: max(processors, 1), events: events, sampledAt: time.Now(), sampled: events()}
}

// Reserve charges the given processor time, and returns how long the caller should wait before it does more work.
func (l *Limiter) Reserve(work time.Duration) time.Duration {
	now := time.Now()
	l.mu.Lock()
	defer l.mu.Unlock()
	if elapsed := now.Sub(l.sampledAt); elapsed >= sampleTime {
		events := l.events()
		l.busy = float64(events-l.sampled) >= busyRate*elapsed.Seconds()
		l.sampledAt, l.sampled = now, events
	}
	if !l.busy {
		return 0
	}
	if saved := now.Add(-burst); l.paidAt.Before(saved) {
		l.paidAt = saved
	}
	l.paidAt = l.paidAt.Add(work * processorShare / time.Duration(l.processors))
	if delay := l.paidAt.Sub(now); delay >= minDelay {
		return delay
	}
	return 0
}

// Wait charges work, and sleeps for the delay that [Limiter.Reserve] returns. It fails if ctx is done.
func (l *Limiter) Wait(ctx context.Context, work time.Duration) error {
	if delay := l.Reserve(work); delay > 0 {
		timer := time.NewTimer(delay)
		defer timer.Stop()
		select {
		case <-timer.C:
		case <-ctx.Done():
		}
	}
	return ctx.Err()
}
