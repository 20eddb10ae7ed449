package raftlog

import (
	"time"

	"github.com/cockroachdb/pebble/v2"
)

// A compaction of the state rewrites hundreds of megabytes, and the replicas of a shard begin theirs at
// about the same time. At full speed it takes a core from the commands, so it works in slices and rests between them.
const (
	compactionSlice = 4 * time.Millisecond
	maxRestSlices   = 7

	// stateL0Depth is after how many flushes level 0 of the state store is compacted.
	stateL0Depth = 12
)

// restAfterSlice is shorter for each flush that compactions are behind, so that rests never stall writes.
func restAfterSlice(l0Depth int) time.Duration {
	behind := max(l0Depth-stateL0Depth, 0)
	return time.Duration(max(maxRestSlices-behind, 0)) * compactionSlice
}

// pacing is what a store's compactions need to decide about a rest.
type pacing struct {
	appends func() uint64 // of the node's logs, so far
	urgent  func() bool   // somebody waits for compactions to end
	l0Depth func() int
}

func (s *Stores) statePacing() *pacing {
	return &pacing{
		appends: s.counters.appends.Load,
		l0Depth: func() int { return int(s.state.Metrics().Levels[0].Sublevels) },
		urgent: func() bool {
			select {
			case <-s.closing:
				return true
			default:
				return !s.stateSide.watched.Load() || s.stateSide.space.awaited()
			}
		},
	}
}

// pacedCompaction is the handle of one compaction. On an idle node it does not rest.
type pacedCompaction struct {
	pebble.CompactionGrantHandle

	pacing  *pacing
	began   time.Time // the slice
	appends uint64    // at the end of the slice before
}

// MeasureCPU implements pebble.CompactionGrantHandle. Pebble calls it every 128 keys, without its locks.
func (c *pacedCompaction) MeasureCPU(kind pebble.CompactionGoroutineKind) {
	if kind != pebble.CompactionGoroutinePrimary || time.Since(c.began) < compactionSlice {
		return
	}
	if appends := c.pacing.appends(); appends != c.appends && !c.pacing.urgent() {
		c.appends = appends
		time.Sleep(restAfterSlice(c.pacing.l0Depth()))
	}
	c.began = time.Now()
}

// handle returns the handle for a compaction that starts now.
func (c *compactor) handle() pebble.CompactionGrantHandle {
	if c.pacing == nil {
		return c
	}
	return &pacedCompaction{CompactionGrantHandle: c, pacing: c.pacing, began: time.Now(), appends: c.pacing.appends()}
}
