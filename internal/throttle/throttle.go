// Package throttle limits the bulk work of a node, such as snapshots, backups and retention, so that
// requests keep their latency.
//
// Callers estimate the processor time of their work from rows and bytes. Timing it instead would
// also count the waits for a slow network.
package throttle

import (
	"context"
	"sync"
	"time"
)

const (
	// processorShare limits bulk work to 1/processorShare of the node's processor time.
	processorShare = 8
	// burst is how much unused budget can accumulate, so that a small job never waits.
	burst = 20 * time.Millisecond
	// minDelay is the shortest sleep. Shorter delays accumulate, because each sleep has a cost too.
	minDelay = 3 * time.Millisecond

	// A node is busy if it had at least busyRate events per second, measured over at least sampleTime.
	busyRate   = 10
	sampleTime = 250 * time.Millisecond
)

// Streaming returns the estimated work of reading rows and storing them elsewhere.
func Streaming(rows, bytes int) time.Duration {
	return time.Duration(rows)*2*time.Microsecond + time.Duration(bytes)*5*time.Nanosecond
}

// Replicated returns the work to charge for a command, given the time that it takes to apply. A node applies the
// commands of about three times as many shards as it leads, and only leaders can pace them.
func Replicated(apply time.Duration) time.Duration { return 3 * apply }

// Limiter is a token bucket that all bulk work of a node shares. It delays nothing while the node is idle.
//
// Each job is charged for one short step at a time, so a request never waits long behind bulk work:
//
//   - A compaction of the state is charged in timed slices of 0.5 ms.
//   - A snapshot is charged for every 64 KiB. That allows about 25 MB/s for each processor with large rows, and 5 MB/s
//     with rows of 100 bytes. A backup gets half of that.
//   - Retention is charged for each sweep of a backlog, and for visiting conversations. It is not delayed on a full
//     disk, or while most conversations need a longer retention.
//   - Search is charged for building filters and for loading its working set. The load is not delayed in a replica's
//     first 10 s.
//   - A shard is charged for loading its timers and the key filter in the background.
type Limiter struct {
	processors int
	events     func() uint64

	mu        sync.Mutex
	paidAt    time.Time // the time at which all work charged so far is within the limit
	sampledAt time.Time
	sampled   uint64
	busy      bool
}

// NewLimiter returns a limiter for a node. events counts its foreground activity.
func NewLimiter(processors int, events func() uint64) *Limiter {
	return &Limiter{processors: max(processors, 1), events: events, sampledAt: time.Now(), sampled: events()}
}

// Reserve counts work, and returns how long the caller should wait before it does more.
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
