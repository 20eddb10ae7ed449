package session

import (
	"runtime"
	"sync/atomic"
	"time"
)

const (
	// A node counts as short of CPU for congestedFor after a session has waited slowTurn to run.
	slowTurn     = 50 * time.Millisecond
	congestedFor = 5 * time.Second
	// runnablePerProcessor is how many sessions may then be in the scheduler's queue.
	runnablePerProcessor = 16
)

// runQueue keeps the sessions of a node that is short of CPU from crowding out its shards. Go has no
// priorities: after each read from disk, apply waits behind every runnable goroutine, and so does each
// heartbeat. So all but a few sessions wait here instead, in order, and their clients are slowed down.
//
// A nil runQueue limits nothing.
type runQueue struct {
	permits chan struct{}
	gosched func()
	began   time.Time
	until   atomic.Int64 // the end of the congestion, in nanoseconds since began
}

func newRunQueue() *runQueue {
	permits := make(chan struct{}, runnablePerProcessor*runtime.GOMAXPROCS(0))
	return &runQueue{permits: permits, gosched: runtime.Gosched, began: time.Now()}
}

// yield lets other goroutines run first.
func (q *runQueue) yield() {
	if q == nil {
		runtime.Gosched()
		return
	}
	start := time.Since(q.began)
	if int64(start) < q.until.Load() {
		q.permits <- struct{}{}
		q.gosched()
		<-q.permits
	} else {
		q.gosched()
	}
	if end := time.Since(q.began); end-start > slowTurn {
		q.until.Store(int64(end + congestedFor))
	}
}

// yieldIfFull is yield if other sessions are waiting for their turn.
func (q *runQueue) yieldIfFull() {
	if q != nil && len(q.permits) == cap(q.permits) {
		q.yield()
	}
}
