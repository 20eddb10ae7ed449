package tail

import "time"

// A chat list follows the profile feed of each peer that it shows, so a session that starts or ends sends
// registrations or drops to many shards. Nobody waits for those, nor for the drop of any change feed. So a
// busy edge sends them to each hub in batches.
const (
	// gatherWishesFor is how long such a wish waits for others, unless an urgent one takes it along.
	gatherWishesFor = 200 * time.Millisecond
	// ungatheredWishes is the burst that is sent at once. One more is allowed for each gatherWishesFor.
	ungatheredWishes = 32
)

// wishBatching is a shard tail's rate limit for wishes that can wait.
type wishBatching struct {
	paidAt time.Time // when the burst is whole again
	timer  bool      // one is running
}

// wishSoonLocked queues a wish that can wait.
func (t *shardTail) wishSoonLocked(wish []byte) {
	if !t.online { // nothing is sent, so nothing counts against the limit
		return
	}
	b, now := &t.batching, time.Now()
	if owed := max(b.paidAt.Sub(now), 0); owed < ungatheredWishes*gatherWishesFor {
		b.paidAt = now.Add(owed + gatherWishesFor)
		t.wishLocked(wish)
		return
	}
	if t.wishes = append(t.wishes, wish); b.timer {
		return
	}
	b.timer = true
	time.AfterFunc(gatherWishesFor, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		b.timer = false
		t.wakeSender()
	})
}
