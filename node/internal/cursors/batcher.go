// Package cursors batches lazy moves of read and delivery cursors, so that many
// readers cost one command per shard and second.
package cursors

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/node/internal/propose"
	"github.com/quorate/quorate/node/internal/query"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	flushInterval = time.Second
	// maxPending is how many members' cursors can wait. Beyond it Add fails, and the client
	// sends the move again later.
	maxPending = 100_000
	// movesPerCommand bounds one MoveCursors command.
	movesPerCommand = 500
)

var errFull = errors.New("too many cursor moves are pending")

// Batcher collects cursor moves, and keeps only the furthest of each member.
type Batcher struct {
	router *route.Router
	shards query.Divider

	mu      sync.Mutex
	waiting map[cursorKey]state.CursorMove
}

type cursorKey struct {
	app          wire.AppID
	conversation wire.ConversationID
	user         wire.UserID
}

// New returns a batcher, which proposes nothing until it runs.
func New(router *route.Router, shards query.Divider) *Batcher {
	return &Batcher{router: router, shards: shards, waiting: map[cursorKey]state.CursorMove{}}
}

// Add queues a move. Its ids must be valid, or the whole command that it joins is dropped.
func (c *Batcher) Add(app wire.AppID, m state.CursorMove) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	k := cursorKey{app, m.Conversation, m.User}
	old, there := c.waiting[k]
	if !there && len(c.waiting) >= maxPending {
		return errFull
	}
	if old.Read > m.Read {
		m.ReadAt = old.ReadAt
	}
	m.Read, m.Delivered = max(m.Read, old.Read), max(m.Delivered, old.Delivered)
	c.waiting[k] = m
	return nil
}

// Len returns how many moves wait.
func (c *Batcher) Len() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.waiting)
}

// Run flushes periodically until ctx is done, and then once more.
func (c *Batcher) Run(ctx context.Context) error {
	ticks := time.NewTicker(flushInterval)
	defer ticks.Stop()
	var proposing sync.WaitGroup
	defer proposing.Wait()
	for {
		select {
		case <-ticks.C:
			c.flush(ctx, &proposing)
		case <-ctx.Done():
			c.flush(ctx, &proposing)
			return nil
		}
	}
}

// flush does not wait, so that a shard without a leader delays no other.
func (c *Batcher) flush(ctx context.Context, proposing *sync.WaitGroup) {
	c.mu.Lock()
	waiting := c.waiting
	c.waiting = map[cursorKey]state.CursorMove{}
	c.mu.Unlock()

	byApp := map[wire.AppID][]state.CursorMove{}
	for k, m := range waiting {
		byApp[k.app] = append(byApp[k.app], m)
	}
	for app, moves := range byApp {
		proposing.Go(func() { Move(ctx, c.shards, app, moves, c.propose) })
	}
}

func (c *Batcher) propose(ctx context.Context, h kernel.Header, command kernel.Command) (kernel.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, propose.Timeout)
	defer cancel()
	return propose.BackgroundAs(ctx, c.router, h, "cursors of "+string(h.App), command)
}

// ProposeFunc proposes a command, and waits for a bounded time. It proposes even if ctx is done.
type ProposeFunc func(context.Context, kernel.Header, kernel.Command) (kernel.Result, error)

// Move proposes lazy moves to all their shards at once, and waits. A split loses none of them. If a
// shard stays unavailable, its cursors stay behind until the clients' next moves.
func Move(ctx context.Context, shards query.Divider, app wire.AppID, moves []state.CursorMove, submit ProposeFunc) {
	grouping := query.Grouping{Shards: shards, App: app, Size: movesPerCommand, Parallel: len(moves)}
	root := func(m state.CursorMove) string { return string(m.Conversation) }
	_ = query.EachOf(ctx, grouping, moves, root, func(ctx context.Context, group []state.CursorMove) error {
		_, err := query.Moved(submit(ctx, kernel.Header{App: app}, &state.MoveCursors{Moves: group}))
		return err
	})
}
