package raftnet

import (
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/mutant"
)

// Gate stands between a replica's log and its transport: it knows what raft's
// main goroutine is doing, and what raft believes of its log.
//
// It lets heartbeats be answered while that goroutine writes the log or receives
// a snapshot. A replica with a slow disk would else look for a new leader, or lose
// the followers that have one; and a leader whose only other follower is being sent
// a snapshot would step down.
//
// raft 1.8.0 offers a handler for heartbeats that may be called at any time, and
// handles them with the same function as its main goroutine does, without a
// lock. While the main goroutine writes a term to its disk, as a candidate or
// because of a newer leader, the handler of an older heartbeat may do so too: the
// one that is done last wins, the term goes back, and the replica can lead in a
// term in which another one has led. So the handler is called only while the
// main goroutine is known to be where it changes no term, and
// only for the term that it has accepted, which makes the handler write nothing.
//
// For the rest see forget.
type Gate struct {
	mu   sync.Mutex
	open bool

	log    raft.LogStore
	last   atomic.Uint64 // the end of the log as raft believes it to be
	ending atomic.Uint64 // while forget is under way, where the log ends; else 0
}

// during calls f if the gate is open, and holds up its end until f has
// returned. It tells whether it did.
func (g *Gate) during(f func()) bool {
	if g == nil {
		return false
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.open {
		f()
	}
	return g.open
}

// set opens the gate or shuts it. Only raft's main goroutine does.
func (g *Gate) set(open bool) {
	if g == nil {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.open = open
}

// Log returns a log store that tells the gate what raft does with it. It must be
// the one that raft is given. Of the interfaces that raft looks for in a log store, it
// passes on raft.MonotonicLogStore; what else the store can do is asked of the
// store itself.
func (g *Gate) Log(log raft.LogStore) (raft.LogStore, error) {
	last, err := log.LastIndex()
	if err != nil {
		return nil, err
	}
	g.log = log
	g.last.Store(last)
	return gatedLog{log, g}, nil
}

// ghosts tells whether raft counts on entries after an installed snapshot that
// the log does not have.
func (g *Gate) ghosts(installed uint64) bool {
	if g == nil || g.log == nil || g.last.Load() <= installed {
		return false
	}
	last, err := g.log.LastIndex()
	return err == nil && last < g.last.Load()
}

// forget calls show, which is to show raft an append of one entry: the last that
// an installed snapshot covers.
//
// A log that contradicts an installed snapshot is cleared. raft 1.8.0 does that,
// but goes on believing in its last entry: it looks for those before it, does not find them, refuses
// all that the leader sends, and weighs votes by an entry that is gone. An append that
// contradicts an entry makes raft drop it with all after it, and believe in the
// last entry of the append. So raft finds an entry of no term here, and what it then writes is not
// written: the state has it.
func (g *Gate) forget(installed uint64, show func()) {
	g.ending.Store(installed)
	defer g.ending.Store(0)
	show()
}

type gatedLog struct {
	raft.LogStore

	gate *Gate
}

var _ raft.MonotonicLogStore = gatedLog{}

// IsMonotonic implements raft.MonotonicLogStore.
func (l gatedLog) IsMonotonic() bool {
	m, ok := l.LogStore.(raft.MonotonicLogStore)
	return ok && m.IsMonotonic()
}

// GetLog implements raft.LogStore.
func (l gatedLog) GetLog(index uint64, log *raft.Log) error {
	if index != 0 && index == l.gate.ending.Load() {
		*log = raft.Log{Index: index}
		return nil
	}
	return l.LogStore.GetLog(index, log)
}

// DeleteRange implements raft.LogStore.
func (l gatedLog) DeleteRange(first, last uint64) error {
	if first != 0 && first == l.gate.ending.Load() {
		return nil // they are gone
	}
	return l.LogStore.DeleteRange(first, last)
}

// StoreLogs implements raft.LogStore.
func (l gatedLog) StoreLogs(logs []*raft.Log) error {
	if len(logs) == 0 {
		return nil
	}
	last := logs[len(logs)-1].Index
	if last != l.gate.ending.Load() {
		l.gate.set(true)
		defer l.gate.set(mutant.On(mutant.OpenGate)) // false, but for a planted bug: see package mutant
		if err := l.LogStore.StoreLogs(logs); err != nil {
			return err
		}
	}
	l.gate.last.Store(last)
	return nil
}

// StoreLog implements raft.LogStore.
func (l gatedLog) StoreLog(log *raft.Log) error { return l.StoreLogs([]*raft.Log{log}) }
