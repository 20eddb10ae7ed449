package cursors

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// receiptTicks is after how many flushes of cursors the delivery receipts follow. Nearly every message
	// causes one, so they wait longer.
	receiptTicks = 2
	// unkeptFor is how long a conversation is known to keep no receipts. A group may shrink.
	unkeptFor = time.Minute
)

// receipts are the delivery receipts that wait. Only a conversation's shard knows whether it keeps them, so
// the result of a batch says which do not. A large group then costs one batch a minute, and its clients stop.
type receipts struct {
	mu      sync.Mutex
	pending map[memberKey]wire.Seq
	unkept  map[memberKey]bool // without users; at most maxPending
	since   time.Time          // of unkept
}

// AddReceipt queues a delivery receipt, unless the conversation is known to keep none. The ids must be valid,
// and the batcher must be from [New].
func (c *Batcher) AddReceipt(app wire.AppID, id wire.ConversationID, user wire.UserID, seq wire.Seq) (kept bool, _ error) {
	r, k := &c.receipts, memberKey{app, id, user}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.unkept[memberKey{app: app, conversation: id}] || id.Community() != "" {
		return false, nil
	}
	old, there := r.pending[k]
	if !there && len(r.pending) >= maxPending {
		return true, errFull
	}
	if r.pending == nil {
		r.pending = map[memberKey]wire.Seq{}
	}
	r.pending[k] = max(old, seq)
	return true, nil
}

func (c *Batcher) flushReceipts(ctx context.Context, proposing *sync.WaitGroup) {
	for app, moves := range c.receipts.take() {
		proposing.Go(func() {
			c.move(ctx, app, moves, func(ctx context.Context, group state.MoveCursors) (kernel.Result, error) {
				result, err := c.propose(ctx, kernel.Header{App: app}, &state.MarkDelivered{MoveCursors: group})
				c.receipts.noteUnkept(app, result.Users)
				return result, err
			})
		})
	}
}

// take removes the receipts that wait, and forgets what is outdated.
func (r *receipts) take() map[wire.AppID][]state.CursorMove {
	r.mu.Lock()
	defer r.mu.Unlock()
	if time.Since(r.since) > unkeptFor {
		r.unkept = nil
	}
	byApp := map[wire.AppID][]state.CursorMove{}
	for k, seq := range r.pending {
		byApp[k.app] = append(byApp[k.app], state.CursorMove{Conversation: k.conversation, User: k.user, Delivered: seq})
	}
	clear(r.pending)
	return byApp
}

func (r *receipts) noteUnkept(app wire.AppID, conversations []kernel.UserResult) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, one := range conversations {
		if r.unkept == nil {
			r.unkept, r.since = map[memberKey]bool{}, time.Now()
		}
		if len(r.unkept) < maxPending {
			r.unkept[memberKey{app: app, conversation: wire.ConversationID(one.User)}] = true
		}
	}
}
