package tail

import (
	"time"

	"golang.org/x/time/rate"

	"github.com/quorate/quorate/shard/state"
)

// A session that starts or ends sends registrations or drops to many shards. A busy edge sends them to each
// hub in batches. A wish that waits is taken along by any that is sent.
const (
	// Nobody waits for the profile feeds of a chat list's peers, nor for the drop of any change feed.
	gatherFeedsFor              = 200 * time.Millisecond
	loneFeedRate, loneFeedBurst = 5, 32

	// A user gets no push notifications until their log is dropped.
	gatherUsersFor              = 25 * time.Millisecond
	loneUserRate, loneUserBurst = 20, 64
)

// wishBatch is one kind of wishes that can wait.
type wishBatch struct {
	gatherFor time.Duration
	lone      *rate.Limiter // of those that are sent at once
	timer     bool          // one is running
}

// wishBatching is a shard tail's kinds.
type wishBatching struct{ feeds, users wishBatch }

func newWishBatching() wishBatching {
	return wishBatching{
		feeds: wishBatch{gatherFor: gatherFeedsFor, lone: rate.NewLimiter(loneFeedRate, loneFeedBurst)},
		users: wishBatch{gatherFor: gatherUsersFor, lone: rate.NewLimiter(loneUserRate, loneUserBurst)},
	}
}

// ofDrop returns the kind of a log's drop, or nil if it cannot wait.
func (b *wishBatching) ofDrop(log state.LogKey) *wishBatch {
	switch {
	case log.Pulse != 0:
		return &b.feeds
	case isUserLog(log):
		return &b.users
	default:
		return nil
	}
}

// wishSoonLocked queues a wish of a kind. Without one it is sent at once.
func (t *shardTail) wishSoonLocked(b *wishBatch, wish []byte) {
	if b == nil || !t.online || b.lone.Allow() { // while nothing is sent, nothing counts against the limit
		t.wishLocked(wish)
		return
	}
	if t.wishes = append(t.wishes, wish); b.timer {
		return
	}
	b.timer = true
	time.AfterFunc(b.gatherFor, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		b.timer = false
		t.wakeSender()
	})
}
