package admission

import (
	"runtime"
	"sync/atomic"
	"time"
)

const (
	// The run queue is bounded for congestedFor after a goroutine has waited slowTurn to run.
	slowTurn     = 50 * time.Millisecond
	congestedFor = 5 * time.Second
	// runnablePerProcessor is how many sessions may then be in Go's run queue.
	runnablePerProcessor = 16
	// probeEvery is how often a request measures the delay if no socket's writer does.
	probeEvery = 20 * time.Millisecond
)

// Scheduler measures how long runnable work waits for the CPU, from the time that a yield takes.
//
// It also keeps deliveries from crowding out the shards. One admitted message can wake the writers of
// thousands of sockets, and apply and each heartbeat would wait behind them all. So after a slow yield,
// all but a few wait here, in order.
//
// A nil Scheduler only yields.
type Scheduler struct {
	permits chan struct{}
	gosched func()
	began   time.Time

	// In nanoseconds since began.
	congestedUntil, lastYield atomic.Int64

	delays, yields atomic.Int64 // since takeMeanDelay
}

func newScheduler() *Scheduler {
	permits := make(chan struct{}, runnablePerProcessor*runtime.GOMAXPROCS(0))
	return &Scheduler{permits: permits, gosched: runtime.Gosched, began: time.Now()}
}

// Yield lets other goroutines run first.
func (s *Scheduler) Yield() {
	if s == nil {
		runtime.Gosched()
		return
	}
	start := time.Since(s.began)
	s.lastYield.Store(int64(start))
	if int64(start) < s.congestedUntil.Load() {
		s.permits <- struct{}{}
		s.gosched()
		<-s.permits
	} else {
		s.gosched()
	}
	end := time.Since(s.began)
	if s.Observe(end - start); end-start > slowTurn {
		s.congestedUntil.Store(int64(end + congestedFor))
	}
}

// Observe records how long some work has waited for the CPU.
func (s *Scheduler) Observe(delay time.Duration) {
	s.delays.Add(int64(delay))
	s.yields.Add(1)
}

// YieldIfFull is Yield if other sessions are waiting for their turn.
func (s *Scheduler) YieldIfFull() {
	if s != nil && len(s.permits) == cap(s.permits) {
		s.Yield()
	}
}

// probe yields unless somebody has recently, so that a node with only HTTP requests has measurements too.
func (s *Scheduler) probe(now time.Time) {
	if now.Sub(s.began)-time.Duration(s.lastYield.Load()) > probeEvery {
		s.Yield()
	}
}

// takeMeanDelay returns the mean duration of the yields since its last call.
func (s *Scheduler) takeMeanDelay() time.Duration {
	return time.Duration(s.delays.Swap(0) / max(1, s.yields.Swap(0)))
}
