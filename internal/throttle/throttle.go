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
	// processorShare is how many processors a node needs for bulk work to get a whole one.
	processorShare = 8
	// burst is how much unused time is saved up, so that a small job never waits.
	burst = 20 * time.Millisecond
	// minDelay lets small steps gather, because each sleep has a cost too.
	minDelay = 3 * time.Millisecond

	// A node is busy if it had busyRate events a second, over at least sampleTime.
	busyRate   = 10
	sampleTime = 250 * time.Millisecond
)

// Streaming returns the estimated work of reading rows and storing them elsewhere.
func Streaming(rows, bytes int) time.Duration {
	return time.Duration(rows)*2*time.Microsecond + time.Duration(bytes)*5*time.Nanosecond
}

// Replicated returns the work of a command whose apply takes so long. A node applies the commands of
// about three times as many shards as it leads, and only leaders can pace them.
func Replicated(apply time.Duration) time.Duration { return 3 * apply }

// Limiter is a token bucket that all bulk work of a node shares. It delays nothing while the node is idle.
//
// Each job pays for one short step at a time, so a request never waits behind much of it:
//
//   - A compaction of the state pays for slices of 0.5 ms, which it times.
//   - A snapshot pays for 64 KiB. That allows about 25 MB/s for each processor with large rows, and 5
//     MB/s with rows of 100 bytes. A backup gets half of that.
//   - Retention pays for each sweep of a backlog, and for visiting conversations. It does not wait on a
//     full disk, nor while most conversations need a longer retention.
//   - Search pays for building filters and for loading its working set. The load does not wait in a
//     replica's first 10 s.
//   - A shard pays for loading its timers and the key filter in the background.
type Limiter struct {
	processors int
	events     func() uint64

	mu        sync.Mutex
	paidAt    time.Time // when the work so far is within the limit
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

// Wait counts work, and waits as [Limiter.Reserve] says. It fails if ctx is done.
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
