package tail

import "github.com/quorate/quorate/shard/state"

// deferredBatch is how many deferred registrations a hub gets at once. A new subscription waits for no more.
const deferredBatch = 128

// deferredRegistrations are those of profile feeds after a failover. Chat lists follow one for each direct
// chat that they show, so they outnumber all others. A hub reads the store for each registration in turn,
// and messages would wait behind them for seconds.
type deferredRegistrations struct {
	ids     []uint64 // not sent yet
	awaited uint64   // the last that was sent, until its answer; else 0
}

// renewLocked registers a subscription at a hub that does not know it. releaseDeferredLocked must follow.
func (t *shardTail) renewLocked(sub *Subscription) {
	if sub.follow.log.Pulse != state.FeedProfile || sub.status != active {
		t.registerLocked(sub)
		return
	}
	t.awaitLocked(sub)
	t.deferred.ids = append(t.deferred.ids, sub.waiting.id)
}

// releaseDeferredLocked sends the next batch, unless one is still unanswered.
func (t *shardTail) releaseDeferredLocked() {
	d := &t.deferred
	if d.awaited != 0 {
		return
	}
	for sent := 0; sent < deferredBatch && len(d.ids) > 0; d.ids = d.ids[1:] {
		if sub := t.waiting[d.ids[0]]; sub != nil { // else it has ended, or was registered since
			t.sendRegistrationLocked(sub)
			d.awaited = d.ids[0]
			sent++
		}
	}
	if len(d.ids) == 0 {
		d.ids = nil
	}
}
