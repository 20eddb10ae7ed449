package leanmessage

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
)

const (
	// catchUpBackoff is the delay before a failed log query is retried.
	catchUpBackoff = 300 * time.Millisecond
	// catchUpPage is how many entries are read at once.
	catchUpPage = 200
	// catchUpBytes is the approximate size limit of a page of entries.
	catchUpBytes = 128 << 10
)

// readMissed reads a log from the session's offset and pushes the entries, until it reaches l.goal. The goal advances
// if the edge delivers more batches in the meantime.
func (c *client) readMissed(ctx context.Context, l *followed) {
	for !c.caughtUp(l) {
		one, cancel := context.WithTimeout(ctx, c.door().opts.RequestTimeout)
		err := c.readLogPage(one, l)
		cancel()
		if err == nil {
			continue
		}
		if ctx.Err() != nil {
			return
		}
		if _, refused := errors.AsType[*kernel.RefusedError](err); refused {
			c.abandonReading(l)
			return
		}
		if clock.Sleep(ctx, catchUpBackoff) != nil {
			return
		}
	}
}

// caughtUp ends the catch-up and returns true if it has reached its goal. The edge's next batch starts at that offset.
func (c *client) caughtUp(l *followed) bool {
	c.feed.pushMu.Lock()
	defer c.feed.pushMu.Unlock()
	if l.upto < l.goal {
		return false
	}
	c.endReadingLocked(l)
	return true
}

func (c *client) endReadingLocked(l *followed) {
	l.reading = false
	if b := l.last; b != nil {
		l.last = nil
		c.send(c.pushesLocked(nil, l, b), true)
		c.reachedLocked(l, b)
	}
}

// abandonReading ends the catch-up when the user may no longer read the log, or the log no longer has the missed
// entries. The session continues from the edge's current offset.
func (c *client) abandonReading(l *followed) {
	c.feed.pushMu.Lock()
	defer c.feed.pushMu.Unlock()
	l.upto = max(l.upto, l.goal)
	c.endReadingLocked(l)
}

// readLogPage reads the next page of a log, and pushes it once the send queue has space.
func (c *client) readLogPage(ctx context.Context, l *followed) error {
	root := string(l.id)
	if root == "" {
		root = string(c.user)
	}
	c.feed.pushMu.Lock()
	goal := l.goal
	q := &ask.Log{Conversation: l.id, After: l.upto, Limit: catchUpPage, Bytes: catchUpBytes}
	c.feed.pushMu.Unlock()
	a, err := c.host().Ask(ctx, c.app, c.user, root, &ask.Request{Log: q})
	if err != nil {
		return err
	}
	if a.Log == nil {
		return errorf(CodeInternalError, "no answer about a log")
	}
	entries, err := a.Log.Entries(l.id)
	if err != nil {
		return err
	}
	c.awaitOwnRequests(ctx, l, entries)
	if !c.socket.awaitSpace() {
		return context.Canceled
	}
	b := &tail.Batch{Log: c.logKey(l), After: a.Log.After, Upto: a.Log.Upto, Last: a.Log.Last, Entries: entries}
	c.feed.pushMu.Lock()
	defer c.feed.pushMu.Unlock()
	c.send(c.pushesLocked(nil, l, b), true)
	c.reachedLocked(l, b)
	// The page reached the end of the log. If the log was cut short, the goal may be beyond that end, so lower it. Keep
	// the goal if the edge advanced it during the query, because the response may lack the new entries.
	if a.Log.Upto >= a.Log.Last && l.goal == goal {
		l.goal = min(goal, max(l.upto, a.Log.Last))
	}
	return nil
}

func (c *client) logKey(l *followed) state.LogKey {
	if l.id == "" {
		return state.LogKey{App: c.app, User: c.user}
	}
	return state.LogKey{App: c.app, Conversation: l.id}
}
