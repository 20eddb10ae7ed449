package tail

import (
	"time"

	"golang.org/x/time/rate"

	"github.com/quorate/quorate/shard/state"
)

// A session that starts or ends sends registrations or drops to many shards. A busy edge batches these requests for
// each hub. Requests within a rate limit are sent at once, and the rest are delayed. Any request that is sent also
// flushes the delayed ones.
const (
	// Registering the profile feeds of a chat list is not urgent, and neither is dropping a change feed.
	feedBatchDelay                        = 200 * time.Millisecond
	immediateFeedRate, immediateFeedBurst = 5, 32

	// A user gets no push notifications until their log is dropped, so this delay is short.
	userBatchDelay                        = 25 * time.Millisecond
	immediateUserRate, immediateUserBurst = 20, 64
)

// requestBatch is the batching state for one class of requests that can be delayed.
type requestBatch struct {
	delay     time.Duration
	immediate *rate.Limiter // limits the requests that are sent without delay
	scheduled bool          // a flush is scheduled
}

// requestBatching holds a shard tail's batching state for each class.
type requestBatching struct{ feeds, users requestBatch }

func newRequestBatching() requestBatching {
	return requestBatching{
		feeds: requestBatch{delay: feedBatchDelay, immediate: rate.NewLimiter(immediateFeedRate, immediateFeedBurst)},
		users: requestBatch{delay: userBatchDelay, immediate: rate.NewLimiter(immediateUserRate, immediateUserBurst)},
	}
}

// ofDrop returns the batch for the request that drops a log, or nil if that request must not be delayed.
func (b *requestBatching) ofDrop(log state.LogKey) *requestBatch {
	switch {
	case log.Pulse != 0:
		return &b.feeds
	case isUserLog(log):
		return &b.users
	default:
		return nil
	}
}

// batchRequestLocked queues a request, which may be delayed in the batch b. If b is nil, it is sent at once.
func (t *shardTail) batchRequestLocked(b *requestBatch, request []byte) {
	if b == nil || !t.online || b.immediate.Allow() { // requests do not use up the rate limit while there is no stream
		t.queueRequestLocked(request)
		return
	}
	if t.requests = append(t.requests, request); b.scheduled {
		return
	}
	b.scheduled = true
	time.AfterFunc(b.delay, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		b.scheduled = false
		t.wakeSender()
	})
}
