package leanmessage

import (
	"context"
	"slices"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// awaitOwnRequests waits for the socket's pending requests if they may have created any of the entries, which is the
// case when an entry's author has a session on this socket. Entries read from a log have no origin, so only the
// responses show which of them are the session's own.
func (c *client) awaitOwnRequests(ctx context.Context, l *followed, entries []*state.Entry) {
	maybe := func(e *state.Entry) bool {
		by := authorOf(e)
		return by != "" && c.socket.find(by) != nil && !c.feed.isOwn(l.id, e.Offset)
	}
	if slices.ContainsFunc(entries, maybe) {
		c.socket.requests.await(ctx, mayChange)
	}
}

// authorOf returns the author of a message, edit, recall or update. The author's session learns of these entries from
// its reply. For other entries it returns an empty ID.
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

// isChange reports whether an entry of this kind overwrites an earlier value.
func isChange(k state.EntryKind) bool {
	return k == state.EntryEdited || k == state.EntryRecalled || k == state.EntryUpdated
}

// isOwnEntry reports whether an entry is a message or a change that this session made. The client has learned of such
// an entry from the reply.
func (c *client) isOwnEntry(id wire.ConversationID, e *state.Entry) bool {
	if e.Kind != state.EntryMessage && !isChange(e.Kind) {
		return false
	}
	return c.isFrom(e.Origin) || e.Origin.Node == "" && c.feed.isOwn(id, e.Offset) || slices.Contains(c.feed.inherited[id], e.Offset)
}

// skipsEntry reports whether an entry must not be pushed to the session. It skips imported messages, which appear only
// in the history, and the session's own entries.
//
// There is one exception. If the reply to the session's own change overtook the push of an older change by somebody
// else, the client now takes the older value for the current one. The session's own change is then pushed too, to
// correct that.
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
