package tail

import "github.com/quorate/quorate/shard/state"

// deferredBatch is how many deferred registrations are sent to a hub at once. A new subscription waits behind at most
// this many.
const deferredBatch = 128

// deferredRegistrations holds the profile feed subscriptions that must be registered again after a failover. A chat
// list follows one profile feed for each direct chat that it shows, so these outnumber all other subscriptions. A hub
// reads the store for each registration in turn. If they were all sent at once, messages would wait behind them for
// seconds.
type deferredRegistrations struct {
	ids     []uint64 // not sent yet
	awaited uint64   // ID of the last one sent, until it is answered; otherwise 0
}

// renewLocked registers an existing subscription again, or defers that for a profile feed. The caller must call
// releaseDeferredLocked afterwards.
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
		if sub := t.waiting[d.ids[0]]; sub != nil { // nil if it has ended or has been registered again
			t.sendRegistrationLocked(sub)
			d.awaited = d.ids[0]
			sent++
		}
	}
	if len(d.ids) == 0 {
		d.ids = nil
	}
}
