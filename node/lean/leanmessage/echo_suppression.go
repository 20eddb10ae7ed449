package leanmessage

import (
	"context"
	"slices"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// awaitOwnRequests waits while entries that were read from a log may come from the socket's
// own requests: they are of one of its users, and answers are on their way.
// Afterwards it is known which ones are the session's.
func (c *client) awaitOwnRequests(ctx context.Context, l *followed, entries []*state.Entry) {
	maybe := func(e *state.Entry) bool {
		by := authorOf(e)
		return by != "" && c.socket.find(by) != nil && !c.feed.isOwn(l.id, e.Offset)
	}
	if slices.ContainsFunc(entries, maybe) {
		c.socket.requests.await(ctx, mayChange)
	}
}

// authorOf is who has made an entry that its session learns of by the answer.
func authorOf(e *state.Entry) wire.UserID {
	switch {
	case e.Kind == state.EntryMessage && e.Message != nil:
		return e.Message.From
	case isChange(e.Kind):
		return e.Actor
	default:
		return ""
	}
}

// isChange tells the entries that give something a new value.
func isChange(k state.EntryKind) bool {
	return k == state.EntryEdited || k == state.EntryRecalled || k == state.EntryUpdated
}

// isOwnEntry tells whether an entry is a message of this session, or a change that it has
// made: it was told in the reply.
func (c *client) isOwnEntry(id wire.ConversationID, e *state.Entry) bool {
	if e.Kind != state.EntryMessage && !isChange(e.Kind) {
		return false
	}
	return c.isFrom(e.Origin) || e.Origin.Node == "" && c.feed.isOwn(id, e.Offset) || slices.Contains(c.feed.inherited[id], e.Offset)
}

// skipsEntry tells whether the session is not pushed an entry because it is its own. Of
// its own changes it is pushed those of which the answer has overtaken a change by
// somebody else: the client has that for the newer one now. Nor is it pushed old messages
// that are brought in from elsewhere: they are in the history.
func (c *client) skipsEntry(l *followed, id wire.ConversationID, e *state.Entry) bool {
	if e.Kind == state.EntryMessage && e.Message != nil && e.Message.Brought != 0 {
		return true
	}
	own := c.isOwnEntry(id, e)
	if !isChange(e.Kind) {
		return own
	}
	if own && e.Offset > l.overtaken {
		return true
	}
	l.overtaken = max(l.overtaken, c.feed.newestOwn(id))
	return false
}
