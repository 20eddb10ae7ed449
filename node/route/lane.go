package route

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/wire"
)

// target is where an attempt goes.
type target struct {
	route cluster.Route
	node  wire.NodeID
}

type laneKey struct {
	slot   wire.Slot
	key    uint64
	sender wire.UserID
}

// lane has the pending commands of one sender to one conversation or user.
//
// They are pipelined to one target, which keeps their order. When one of them needs a retry, the lane is
// held: it waits for the other attempts, and then retries its oldest command alone. The rest follow to the
// target that has accepted it. Independent retries would shuffle them at every change of leader.
type lane struct {
	key      laneKey
	target   target
	arrivals uint64
	active   int         // commands in an attempt or in a backoff
	waiting  []*trip     // the others, oldest first
	held     bool        // a command starts only when none is active
	starting bool        // a goroutine is in [lanes.start]
	heard    time.Time   // of the last acceptance or retry, or of the first arrival
	expiry   *time.Timer // for the deadline of the oldest waiting command; nil until one has waited
}

// lanes has the lanes with pending commands. The zero value is ready to use.
type lanes struct {
	mu    sync.Mutex // also guards each lane
	byKey map[laneKey]*lane
	// accepting has the node that has accepted a shard's latest command. Nothing is pipelined to another: one
	// that is about to be elected would refuse a command and accept the next.
	accepting map[wire.ShardID]wire.NodeID
}

// submit starts a command when the earlier ones of its lane allow it.
func (ls *lanes) submit(t *trip) {
	key := laneKey{t.Slot, t.Key, t.Sender}
	ls.mu.Lock()
	l := ls.byKey[key]
	// An attempt has no timeout. A node that never responds must not block the sender for good.
	if l == nil || t.began.Sub(l.heard) > t.Deadline.Sub(t.began) {
		if ls.byKey == nil {
			ls.byKey, ls.accepting = map[laneKey]*lane{}, map[wire.ShardID]wire.NodeID{}
		}
		l = &lane{key: key, heard: t.began}
		ls.byKey[key] = l
	}
	l.arrivals++
	t.lane, t.arrival, t.held = l, l.arrivals, l.held
	l.waiting = append(l.waiting, t)
	ls.mu.Unlock()
	ls.start(l)
}

// mayStart reports whether the oldest waiting command may go, or must fail.
func (l *lane) mayStart() bool {
	return len(l.waiting) > 0 && (!l.held || l.active == 0 || l.waiting[0].expired())
}

// start starts the waiting commands that may go. One goroutine does so at a time, which keeps their order.
func (ls *lanes) start(l *lane) {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	if l.starting {
		return
	}
	for l.starting = true; l.mayStart(); {
		t, to := l.waiting[0], l.target
		if l.held {
			to, t.held = target{}, true
		}
		l.waiting[0], l.waiting = nil, l.waiting[1:]
		l.active++
		ls.mu.Unlock()
		t.start(to)
		ls.mu.Lock()
	}
	l.starting = false
	ls.armLocked(l)
}

// armLocked makes sure that waiting commands end at their deadlines, also behind an attempt that never does.
func (ls *lanes) armLocked(l *lane) {
	if l.expiry != nil {
		l.expiry.Stop()
	}
	if len(l.waiting) > 0 {
		l.expiry = time.AfterFunc(time.Until(l.waiting[0].Deadline), func() { ls.start(l) })
	}
}

// setTarget records where the later commands of a lane follow. The lane may be nil.
func (ls *lanes) setTarget(l *lane, to target) {
	if l == nil {
		return
	}
	ls.mu.Lock()
	defer ls.mu.Unlock()
	l.target = to
	l.held = l.held || ls.accepting[to.route.Shard] != to.node
}

// requeue holds the lane of a command that needs a retry, and takes the command back. It returns false if
// it is the command's turn already, and the caller must retry it.
func (ls *lanes) requeue(t *trip) bool {
	l := t.lane
	if l == nil {
		return false
	}
	ls.mu.Lock()
	defer ls.mu.Unlock()
	l.held, l.heard = true, time.Now()
	if shard := l.target.route.Shard; ls.accepting[shard] == t.asked {
		delete(ls.accepting, shard)
	}
	i, _ := slices.BinarySearchFunc(l.waiting, t, func(a, b *trip) int { return cmp.Compare(a.arrival, b.arrival) })
	if i == 0 && l.active == 1 {
		return false
	}
	t.held = true
	l.waiting = slices.Insert(l.waiting, i, t)
	ls.armLocked(l)
	ls.deactivateLocked(l)
	return true
}

// remove takes a command that has its outcome out of its lane.
func (ls *lanes) remove(t *trip, accepted bool, now time.Time) {
	l := t.lane
	if l == nil {
		return
	}
	ls.mu.Lock()
	defer ls.mu.Unlock()
	if accepted {
		ls.accepting[l.target.route.Shard] = t.asked
		l.held, l.heard = l.held && l.active > 1, now
	}
	ls.deactivateLocked(l)
}

func (ls *lanes) deactivateLocked(l *lane) {
	l.active--
	switch {
	case l.mayStart():
		go ls.start(l) // not in the callback of a replica or the mux; [Router.Close] waits for the commands
	case l.active == 0 && ls.byKey[l.key] == l:
		delete(ls.byKey, l.key)
	}
}
