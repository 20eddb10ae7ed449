package raftlog

import (
	"math"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
)

// A compaction of the state rewrites hundreds of megabytes, and the replicas of a shard begin theirs at
// about the same time. At full speed it takes two cores from the commands, one to merge and one to write.
// So it works in slices, which count as the node's bulk work.
//
// The price is a deeper level 0, which slows cold reads. So the rests shrink as level 0 falls behind,
// and there are none while somebody waits for the compaction, as an erasure does.
const (
	compactionSlice = 500 * time.Microsecond
	// maxSlice is the most that one slice counts for. A longer one has waited for the disk.
	maxSlice          = 4 * time.Millisecond
	compactionThreads = 2
	// maxRest keeps other bulk work from starving a compaction.
	maxRest = 32 * time.Millisecond

	// stateL0Depth is after how many flushes level 0 of the state store is compacted.
	stateL0Depth = 12
	// maxLag is the lag that ends the pacing, before writes would stall.
	maxLag = 8
	// recentFlushTime is for how long a flush counts as recent.
	recentFlushTime = 10 * time.Second
	// lagEvery is how often the lag is measured, which takes the store's lock.
	lagEvery = 100 * time.Millisecond
)

// lessFor shortens a slice's work or its rest, the more compactions lag.
func lessFor(lag int, d time.Duration) time.Duration { return d * time.Duration(maxLag-lag) / maxLag }

// level0 describes level 0 of the state store.
type level0 struct {
	// sublevels bounds how many of its tables hold one key. After writes in key order, as by an import or
	// an expiry, it is several times that number.
	sublevels int
	// waiting is that number for the tables that no compaction has taken yet.
	waiting int
	flushes int64 // so far
}

// lag rates from 0 to maxLag how far compactions are behind. Sublevels count only while flushes come quickly.
func (l level0) lag(recentFlushes int) int {
	return min(max(min(l.sublevels-stateL0Depth, recentFlushes), (l.waiting-stateL0Depth)/2, 0), maxLag)
}

// pacing is what a store's compactions need to decide about a rest.
type pacing struct {
	reserve func(work time.Duration) (rest time.Duration)
	urgent  func() bool // somebody waits for compactions to end
	level0  func() level0

	mu       sync.Mutex
	measured time.Time
	flushes  int64   // as of then
	recent   float64 // a moving count of them
	lastLag  int
}

func (p *pacing) lag(now time.Time) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	if elapsed := now.Sub(p.measured); elapsed >= lagEvery {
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
		urgent: func() bool { return s.hurries(&s.stateSide) },
	}
}

// logPacing slows the log's compactions only during [Stores.CompactLog].
func (s *Stores) logPacing() *pacing {
	return &pacing{
		reserve: s.pacer.Reserve,
		level0:  func() level0 { return level0{waiting: int(s.log.Metrics().Levels[0].FillFactor * stateL0Depth)} },
		urgent:  func() bool { return !s.logSide.space.pacing() || s.hurries(&s.logSide) },
	}
}

func (s *Stores) hurries(side *side) bool {
	select {
	case <-s.closing:
		return true
	default:
		return side.space.awaited()
	}
}

// pacedCompaction is the handle of one compaction.
type pacedCompaction struct {
	pebble.CompactionGrantHandle
	pacing *pacing

	mu     sync.Mutex
	begins time.Time // the current slice; in the future during a rest
}

// MeasureCPU implements pebble.CompactionGrantHandle. Pebble calls it without its locks: every 128 keys,
// and from a second goroutine after each block that it has written.
func (c *pacedCompaction) MeasureCPU(pebble.CompactionGoroutineKind) {
	begins := c.nextSlice()
	rest := time.Until(begins)
	if rest <= 0 {
		return
	}
	time.Sleep(rest)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.begins.Equal(begins) {
		c.begins = time.Now() // a late timer is no work
	}
}

func (c *pacedCompaction) nextSlice() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	took := now.Sub(c.begins)
	if took < compactionSlice {
		return c.begins
	}
	if c.begins = now; c.pacing.urgent() {
		return now
	}
	if lag := c.pacing.lag(now); lag < maxLag {
		rest := c.pacing.reserve(lessFor(lag, compactionThreads*min(took, maxSlice)))
		c.begins = now.Add(min(rest, lessFor(lag, maxRest)))
	}
	return c.begins
}

// handle returns the handle for a compaction that starts now.
func (c *compactor) handle() pebble.CompactionGrantHandle {
	if c.pacing == nil {
		return c
	}
	return &pacedCompaction{CompactionGrantHandle: c, pacing: c.pacing, begins: time.Now()}
}
