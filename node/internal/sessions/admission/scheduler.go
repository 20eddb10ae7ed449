package admission

import (
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/wire"
)

const (
	// After a yield takes longer than slowTurn, the run queue is bounded for congestedFor.
	slowTurn     = 50 * time.Millisecond
	congestedFor = 5 * time.Second
	// runnablePerProcessor is how many sessions may be in Go's run queue while it is bounded. With a much lower value,
	// sessions would lose the CPU to apply and compactions, and stay queued for as long as the node is busy.
	runnablePerProcessor = 128
	// probeEvery is how often a request measures the delay if no socket's writer does.
	probeEvery = 20 * time.Millisecond
)

// Scheduler measures how long runnable work waits for the CPU, from the time that a yield takes.
//
// It also keeps message delivery from starving the shards. One admitted message can wake the writers of thousands of
// sockets, and apply and heartbeats would wait behind all of them. So after a slow yield, only a limited number of
// writers may be runnable, and the rest wait here in order. One app gets at most half of the permits, so other apps can
// overtake it.
//
// A nil Scheduler only yields.
type Scheduler struct {
	permits chan struct{}
	byApp   sync.Map // from wire.AppID to that app's semaphore channel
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

// Yield lets other goroutines run first. app is empty before a sign-in.
func (s *Scheduler) Yield(app wire.AppID) {
	if s == nil {
		runtime.Gosched()
		return
	}
	start := time.Since(s.began)
	s.lastYield.Store(int64(start))
	if int64(start) < s.congestedUntil.Load() {
		own := s.permitsOf(app)
		own <- struct{}{}
		s.permits <- struct{}{}
		s.gosched()
		<-s.permits
		<-own
	} else {
		s.gosched()
	}
	end := time.Since(s.began)
	if s.Observe(end - start); end-start > slowTurn {
		s.congestedUntil.Store(int64(end + congestedFor))
	}
}

func (s *Scheduler) permitsOf(app wire.AppID) chan struct{} {
	own, ok := s.byApp.Load(app)
	if !ok {
		own, _ = s.byApp.LoadOrStore(app, make(chan struct{}, cap(s.permits)/2))
	}
	return own.(chan struct{})
}

// Observe records how long some work has waited for the CPU.
func (s *Scheduler) Observe(delay time.Duration) {
	s.delays.Add(int64(delay))
	s.yields.Add(1)
}

// YieldIfFull is Yield if other sessions are waiting for their turn.
func (s *Scheduler) YieldIfFull(app wire.AppID) {
	if s != nil && len(s.permits) >= cap(s.permits)/2 {
		s.Yield(app)
	}
}

// probe yields unless another goroutine has done so recently, so that a node with only HTTP requests has measurements
// too.
func (s *Scheduler) probe(app wire.AppID, now time.Time) {
	if now.Sub(s.began)-time.Duration(s.lastYield.Load()) > probeEvery {
		s.Yield(app)
	}
}

// takeMeanDelay returns the mean duration of the yields since its last call.
func (s *Scheduler) takeMeanDelay() time.Duration {
	return time.Duration(s.delays.Swap(0) / max(1, s.yields.Swap(0)))
}
