package raftlog

import (
	"runtime"
	"sync"

	"github.com/quorate/quorate/mutant"
)

// syncer brings the writes of all eager logs to the disk. Its queue is bounded by what
// leaders have in flight, for they get no answer before the sync.
type syncer struct {
	wake chan struct{} // cap 1
	mu   struct {
		sync.Mutex
		waiting []*write
	}
}

func (y *syncer) add(w *write) {
	y.mu.Lock()
	y.mu.waiting = append(y.mu.waiting, w)
	y.mu.Unlock()
	select {
	case y.wake <- struct{}{}:
	default:
	}
}

func (y *syncer) take() []*write {
	y.mu.Lock()
	defer y.mu.Unlock()
	waiting := y.mu.waiting
	y.mu.waiting = nil
	return waiting
}

// run syncs until the stores fail or are closed. The write-ahead log is one sequence, so an
// empty record that is synced takes along all that was written before it.
func (y *syncer) run(s *Stores) {
	for {
		select {
		case <-y.wake:
		case <-s.closing:
			return
		}
		runtime.Gosched() // shards that are about to write come along
		writes := y.take()
		if len(writes) == 0 {
			continue
		}
		if s.Sync() != nil {
			return
		}
		s.counters.syncs.Add(1)
		if mutant.On(mutant.LateRider) { // a planted bug, see package mutant
			writes = append(writes, y.take()...)
		}
		for _, w := range writes {
			w.land()
		}
	}
}
