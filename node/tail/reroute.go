package tail

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/wire"
)

// Reroute follows a new slot map. Change has the dialer go by it, and returns the shards that
// have ended. Their logs are registered at the heirs, as after the change of a leader.
func (e *Edge) Reroute(change func() (ended []wire.ShardID)) {
	e.routing.Lock()
	defer e.routing.Unlock()
	ended := change()
	var old []*shardTail
	e.mu.Lock()
	for _, id := range ended {
		if t := e.mu.byShard[id]; t != nil {
			t.stop()
			old = append(old, t)
			delete(e.mu.byShard, id)
		}
	}
	e.mu.Unlock()
	for _, t := range old {
		for _, f := range t.abandon() {
			id, _ := e.dialer.Shard(f.log)
			if heir := e.tail(id); heir != nil {
				heir.adopt(f)
			}
		}
	}
}

// CloseIdle ends the streams to the shards in which no log is followed.
func (e *Edge) CloseIdle() {
	e.Reroute(func() (idle []wire.ShardID) {
		e.mu.Lock()
		defer e.mu.Unlock()
		for id, t := range e.mu.byShard {
			if logs, _ := t.follows(); logs == 0 {
				idle = append(idle, id)
			}
		}
		return idle
	})
}

// abandon has the tail take no more answers of its hub, and returns what it follows.
func (t *shardTail) abandon() []*follow {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.abandoned = true
	return slices.Collect(maps.Values(t.logs))
}

// adopt takes a log over from a tail that was abandoned.
func (t *shardTail) adopt(f *follow) {
	old := f.lock()
	defer old.mu.Unlock()
	if old.logs[f.log] != f {
		return // nobody follows it any more
	}
	delete(old.logs, f.log)
	t.mu.Lock()
	defer t.mu.Unlock()
	f.tail.Store(t)
	t.logs[f.log], t.met, f.present = f, true, nil
	for _, sub := range f.subs {
		if sub.counted = false; sub.waiting != nil {
			sub.waiting.id = 0 // it was one of the other tail's
		}
		t.renewLocked(sub)
	}
	t.releaseDeferredLocked()
}
