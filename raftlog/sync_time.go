package raftlog

import (
	"sync"
	"time"
)

// syncTimer adds up the synced writes of the log store.
type syncTimer struct {
	mu    sync.Mutex
	count uint64
	total time.Duration
}

func (t *syncTimer) since(began time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.count++
	t.total += time.Since(began)
}

// SyncTime returns how many synced writes the log store has finished, and their total duration.
func (s *Stores) SyncTime() (uint64, time.Duration) {
	t := &s.counters.syncTime
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.count, t.total
}

// Sync appends an empty record to the log store, and waits until that is on the disk.
func (s *Stores) Sync() error {
	defer s.counters.syncTime.since(time.Now())
	return s.runDurable(OpAppend, s.opts.WriteLimit, func() error { return s.log.LogData(nil, s.opts.faults.sync()) })
}
