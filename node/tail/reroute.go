package tail

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/wire"
)

// Reroute switches to a new slot map. The function change must install the map in the dialer, and return the shards
// that no longer exist. Their logs are registered at the child shards, as after a leader change.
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
			if child := e.tail(id); child != nil {
				child.adopt(f)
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
			if logs, _ := t.counts(); logs == 0 {
				idle = append(idle, id)
			}
		}
		return idle
	})
}

// abandon makes the tail ignore further messages from its hub, and returns the logs that it follows.
func (t *shardTail) abandon() []*followedLog {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.abandoned = true
	return slices.Collect(maps.Values(t.logs))
}

// adopt takes a log over from a tail that was abandoned.
func (t *shardTail) adopt(f *followedLog) {
	old := f.lock()
	defer old.mu.Unlock()
	if old.logs[f.log] != f {
		return // it has no subscriptions any more
	}
	delete(old.logs, f.log)
	t.mu.Lock()
	defer t.mu.Unlock()
	f.tail.Store(t)
	t.logs[f.log], t.wasConnected, f.present = f, true, nil
	for _, sub := range f.subs {
		if sub.counted = false; sub.waiting != nil {
			sub.waiting.id = 0 // the ID belongs to the old tail
		}
		t.renewLocked(sub)
	}
	t.releaseDeferredLocked()
}
