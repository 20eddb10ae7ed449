package disk

import (
	"context"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/mutant"
)

const (
	// latencySamples is the number of seconds of which the sync latency is the median.
	latencySamples = 11

	// A disk becomes slow when its latency stays above slowLatency, and above slowRatio times that
	// of its peers, for slowAfter. It recovers below half of either limit.
	slowLatency = 100 * time.Millisecond
	slowRatio   = 4
	slowAfter   = 4 * time.Second

	// A disk must be fast for minRecovery to recover. It may be slow only under a leader's load, so
	// that time doubles with each relapse within maxRecovery.
	minRecovery, maxRecovery = time.Minute, 32 * time.Minute
)

// Log is the store whose syncs are timed.
type Log interface {
	// SyncTime returns the number of synced writes so far, and their total duration.
	SyncTime() (uint64, time.Duration)
	// Sync makes one such write.
	Sync() error
}

// LatencyMonitor decides whether this node's disk is much slower than those of its peers.
type LatencyMonitor struct {
	log    Log
	logger *slog.Logger

	latency atomic.Int64
	slow    atomic.Bool
	suspect atomic.Bool // some node's disk may be slow

	// These belong to Compare.
	disputed  time.Time // since when the latency has contradicted slow; zero if it does not
	recovered time.Time
	recovery  time.Duration
}

// NewLatencyMonitor returns a monitor of a disk that is not slow.
func NewLatencyMonitor(log Log, logger *slog.Logger) *LatencyMonitor {
	return &LatencyMonitor{log: log, logger: logger}
}

// Latency returns the recent median duration of a sync, or 0 if there were too few.
func (m *LatencyMonitor) Latency() time.Duration { return time.Duration(m.latency.Load()) }

// Slow reports whether the disk is too slow to lead.
func (m *LatencyMonitor) Slow() bool { return m.slow.Load() }

// Run samples the latency each second until ctx is done. An idle node syncs only while some disk
// may be slow: without samples, that disk could neither be compared nor recover.
func (m *LatencyMonitor) Run(ctx context.Context) error {
	samples := make([]time.Duration, latencySamples) // oldest first; 0 for an idle second
	count, total := m.log.SyncTime()
	for began := time.Now(); clock.Sleep(ctx, time.Second) == nil; began = time.Now() {
		wanted := m.suspect.Load() || samples[latencySamples-1] >= slowLatency
		if n, _ := m.log.SyncTime(); n == count && wanted {
			_ = m.log.Sync() // the store itself ends the node if this fails
		}
		var mean time.Duration
		if n, sum := m.log.SyncTime(); n > count {
			mean = max((sum-total)/time.Duration(n-count), 1)
			count, total = n, sum
		}
		// A long sync stands for several seconds, but one alone never decides the median.
		for range min(time.Since(began)/time.Second, latencySamples/2) {
			samples = append(samples[1:], mean)
		}
		m.latency.Store(int64(median(samples)))
	}
	return nil
}

// median returns the upper median, or 0 without values.
func median(values []time.Duration) time.Duration {
	if len(values) == 0 {
		return 0
	}
	return slices.Sorted(slices.Values(values))[len(values)/2]
}

// Compare updates the verdict, given the latencies of the other running nodes. Calls must not overlap.
func (m *LatencyMonitor) Compare(peers []time.Duration) {
	own := m.Latency()
	switch {
	case !m.contradicts(own, peers):
		m.disputed = time.Time{}
	case m.disputed.IsZero():
		m.disputed = time.Now()
	case !m.Slow() && time.Since(m.disputed) >= slowAfter:
		m.disputed, m.recovery = time.Time{}, min(2*m.recovery, maxRecovery)
		if time.Since(m.recovered) > maxRecovery || mutant.On(mutant.SlowDiskFlaps) {
			m.recovery = minRecovery
		}
		m.slow.Store(true)
		m.logger.Warn("this node's disk is slow, so it hands over its leaderships", "sync_latency", own, "of_peers", median(peers))
	case m.Slow() && time.Since(m.disputed) >= m.recovery:
		m.disputed, m.recovered = time.Time{}, time.Now()
		m.slow.Store(false)
		m.logger.Info("this node's disk has recovered, so it may lead again", "sync_latency", own)
	}
	m.suspect.Store(m.Slow() || slices.Max(append(slices.Clip(peers), own)) >= slowLatency/2)
}

// contradicts reports whether the latencies speak against the current verdict.
func (m *LatencyMonitor) contradicts(own time.Duration, peers []time.Duration) bool {
	limit := max(slowLatency, slowRatio*median(peers))
	if mutant.On(mutant.SlowDiskIgnoresPeers) {
		limit = slowLatency
	}
	if m.Slow() {
		return own > 0 && own < limit/2
	}
	// A peer without a latency may be just as slow. Or it runs an older version, and would hand
	// the leaderships back.
	return own > limit && len(peers) > 0 && !slices.Contains(peers, 0)
}
