package shard

import (
	"sync/atomic"
	"time"
)

const (
	// shortDelay is the average wait for a processor above which the node is short of CPU. It is reached when the
	// processors are about four fifths busy, long before admission control delays any request.
	shortDelay = 100 * time.Microsecond
	// maxDelaySample caps each measurement, so that a single stall does not count as a shortage.
	maxDelaySample = 10 * shortDelay
	// delaySamples is roughly how many measurements the moving average covers.
	delaySamples = 32
)

// runQueueDelay is the moving average of how long runnable goroutines wait for a processor.
//
// Admission control measures the same delay, but only while the node serves clients, which a leader behind edge nodes
// might not. So the proposers time the yields that they make anyway. Concurrent updates may be lost, which is harmless.
type runQueueDelay struct{ mean atomic.Int64 }

func (r *runQueueDelay) observe(delay time.Duration) {
	mean := r.mean.Load()
	r.mean.Store(mean + (int64(min(delay, maxDelaySample))-mean)/delaySamples)
}

func (r *runQueueDelay) shortOfCPU() bool { return r.mean.Load() > int64(shortDelay) }
