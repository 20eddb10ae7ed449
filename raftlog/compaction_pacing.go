package raftlog

import (
	"math"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
)

// A compaction of the state store rewrites hundreds of megabytes, and all replicas of a shard begin compacting at about
// the same time. At full speed, a compaction takes two cores away from client commands: one to merge and one to write.
// So a compaction runs in time slices, and sleeps between them. The slices are charged to [Stores.Pacer], which limits
// the CPU share of the node's bulk (background) work.
//
// The price is that more tables pile up in level 0, which slows uncached reads. To limit that, a score called the lag
// measures how far compactions are behind, from 0 to maxLag. The sleeps shrink as the lag grows. There are no sleeps if
// an unpaced caller, such as an erasure of user data, is waiting for the compaction.
const (
	// compactionSlice is how long a compaction runs between two sleeps.
	compactionSlice = 500 * time.Microsecond
	// maxSlice caps the work that is charged for one slice. A slice that took longer was waiting for the disk.
	maxSlice = 4 * time.Millisecond
	// compactionThreads is the number of cores that one compaction uses.
	compactionThreads = 2
	// maxSleep is the longest sleep between two slices. It keeps other bulk work from starving a compaction.
	maxSleep = 32 * time.Millisecond

	// stateL0Depth is the number of flushes after which level 0 of the state store is compacted.
	stateL0Depth = 12
	// maxLag is the lag at which pacing is switched off, so that writes do not stall.
	maxLag = 8
	// recentFlushTime is how long a flush counts as recent.
	recentFlushTime = 10 * time.Second
	// lagInterval is the time between measurements of the lag. Each one takes the store's lock.
	lagInterval = 100 * time.Millisecond
)

// scaleByLag shrinks d linearly, from its full value at lag 0 to zero at maxLag.
func scaleByLag(lag int, d time.Duration) time.Duration {
	return d * time.Duration(maxLag-lag) / maxLag
}

// level0 describes level 0 of the state store.
type level0 struct {
	// sublevels is an upper bound on the number of level 0 tables that overlap at any key. After writes in key order,
	// as in an import or an expiry, this bound is several times the true number.
	sublevels int
	// waiting is the overlap depth of the tables that are not yet being compacted.
	waiting int
	flushes int64 // total since the store was opened
}

// lag returns a score from 0 to maxLag for how far compactions are behind. The field sublevels may overestimate, so its
// contribution is capped at the number of recent flushes.
func (l level0) lag(recentFlushes int) int {
	return min(max(min(l.sublevels-stateL0Depth, recentFlushes), (l.waiting-stateL0Depth)/2, 0), maxLag)
}

// pacing holds the inputs that decide how long a store's compactions sleep.
type pacing struct {
	// reserve charges work to the pacer, and returns how long to sleep.
	reserve func(work time.Duration) (rest time.Duration)
	urgent  func() bool // reports whether compactions must run without sleeps
	level0  func() level0

	mu       sync.Mutex
	measured time.Time // when the lag was last measured
	flushes  int64     // the flush count at the last measurement
	recent   float64   // an exponentially decaying count of flushes
	lastLag  int
}

// lag returns the store's lag. It measures the lag again at most once per lagInterval.
func (p *pacing) lag(now time.Time) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	if elapsed := now.Sub(p.measured); elapsed >= lagInterval {
		l := p.level0()
		age := elapsed.Seconds() / recentFlushTime.Seconds()
		p.recent = p.recent*math.Exp(-age) + float64(l.flushes-p.flushes)/max(age, 1)
		p.measured, p.flushes, p.lastLag = now, l.flushes, l.lag(int(p.recent))
	}
	return p.lastLag
}

func (s *Stores) statePacing() *pacing {
	return &pacing{
		reserve: s.pacer.Reserve,
		level0: func() level0 {
			m := s.state.Metrics()
			return level0{sublevels: int(m.Levels[0].Sublevels), waiting: int(m.Levels[0].FillFactor * stateL0Depth), flushes: m.Flush.Count}
		},
		urgent: func() bool { return s.compactionIsUrgent(&s.stateMonitor) },
	}
}

// logPacing slows the log's compactions only during [Stores.CompactLog].
func (s *Stores) logPacing() *pacing {
	return &pacing{
		reserve: s.pacer.Reserve,
		level0:  func() level0 { return level0{waiting: int(s.log.Metrics().Levels[0].FillFactor * stateL0Depth)} },
		urgent:  func() bool { return !s.logMonitor.space.hasPacedWaiter() || s.compactionIsUrgent(&s.logMonitor) },
	}
}

func (s *Stores) compactionIsUrgent(monitor *storeMonitor) bool {
	select {
	case <-s.closing:
		return true
	default:
		return monitor.space.hasUrgentWaiter()
	}
}

// pacedCompaction is Pebble's handle for one running compaction. It makes the compaction sleep between slices.
type pacedCompaction struct {
	pebble.CompactionGrantHandle
	pacing *pacing

	mu         sync.Mutex
	sliceStart time.Time // start of the current slice; in the future during a sleep
}

// MeasureCPU implements pebble.CompactionGrantHandle. Pebble holds none of its locks during the call. It calls
// MeasureCPU from two goroutines: from one after every 128 keys, and from the other after each block is written.
func (c *pacedCompaction) MeasureCPU(pebble.CompactionGoroutineKind) {
	begins := c.nextSlice()
	sleep := time.Until(begins)
	if sleep <= 0 {
		return
	}
	time.Sleep(sleep)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.sliceStart.Equal(begins) {
		c.sliceStart = time.Now() // do not count oversleeping as work
	}
}

// nextSlice returns when the compaction may continue. If the current slice is used up, it charges that slice to the
// pacer and begins a new one.
func (c *pacedCompaction) nextSlice() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	took := now.Sub(c.sliceStart)
	if took < compactionSlice {
		return c.sliceStart
	}
	if c.sliceStart = now; c.pacing.urgent() {
		return now
	}
	if lag := c.pacing.lag(now); lag < maxLag {
		sleep := c.pacing.reserve(scaleByLag(lag, compactionThreads*min(took, maxSlice)))
		c.sliceStart = now.Add(min(sleep, scaleByLag(lag, maxSleep)))
	}
	return c.sliceStart
}

// handle returns the handle for a compaction that starts now.
func (c *compactor) handle() pebble.CompactionGrantHandle {
	if c.pacing == nil {
		return c
	}
	return &pacedCompaction{CompactionGrantHandle: c, pacing: c.pacing, sliceStart: time.Now()}
}
