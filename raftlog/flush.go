package raftlog

import (
	"maps"
	"slices"
	"sync"
)

// flusher merges concurrent flush requests into one flush.
type flusher struct {
	mu struct {
		sync.Mutex
		running bool
		next    *flushRound // the round that new callers join; nil if none is waiting
	}
}

// flushRound is one flush, shared by all callers that joined before it began.
type flushRound struct {
	lead chan struct{} // capacity 1; the caller that receives from it runs the flush
	done chan struct{} // closed when the flush has finished
	err  error
}

// Flush returns once all earlier commits to the state store are on disk. Concurrent calls share one flush, which begins
// after all of them were made.
func (s *Stores) Flush() error {
	f, lead := s.shared.flusher.join()
	if !lead {
		s.counters.flushesShared.Add(1)
		select {
		case <-f.done:
			return f.err
		case <-f.lead:
		}
	}
	s.shared.flusher.begin()
	f.err = s.flush()
	close(f.done)
	s.shared.flusher.finish()
	return f.err
}

// join returns the next round, and whether the caller must run it immediately.
func (f *flusher) join() (*flushRound, bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.mu.next == nil {
		f.mu.next = &flushRound{lead: make(chan struct{}, 1), done: make(chan struct{})}
	}
	lead := !f.mu.running
	f.mu.running = true
	return f.mu.next, lead
}

// begin closes the round to new callers. They join the next one.
func (f *flusher) begin() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.mu.next = nil
}

// finish wakes one waiter of the next round, if there is one, to run that flush.
func (f *flusher) finish() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.mu.next == nil {
		f.mu.running = false
		return
	}
	f.mu.next.lead <- struct{}{}
}

// flush writes the state store's memtables to disk. It then records each shard's new flushed position, which allows the
// Raft log entries before that position to be deleted.
func (s *Stores) flush() error {
	if err := s.runDurable(OpFlush, slowFactor*s.opts.WriteLimit, s.flushState); err != nil {
		return err
	}
	s.counters.flushes.Add(1)
	for _, p := range s.allSnapshots() {
		if _, err := p.durable(); err != nil {
			return err
		}
	}
	return nil
}

// flushState flushes the state store. It stops waiting when the stores fail, because Pebble retries a failing flush
// forever.
func (s *Stores) flushState() error {
	if s.opts.faults.noFlush {
		return nil
	}
	flushed, err := s.state.AsyncFlush()
	if err != nil {
		return err
	}
	select {
	case <-flushed:
		return nil
	case <-s.failure.failed:
		return s.failure.err()
	}
}

func (s *Stores) allSnapshots() []*Snapshots {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.mu.snapshots))
}
