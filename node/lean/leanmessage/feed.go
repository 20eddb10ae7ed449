package leanmessage

import (
	"context"
	"sync"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// feed tracks a session's progress in the logs that it follows (subscribes to).
type feed struct {
	// pushMu is held while a batch of a log is pushed, and while queuing any other push that must go between two
	// specific entries of a log.
	pushMu   sync.Mutex
	removals []membershipEvent // the user's latest blocks and removals that were pushed; guarded by pushMu

	inherited map[wire.ConversationID][]wire.Offset // entries that the session made on its previous node; immutable

	mu    sync.Mutex
	byID  map[wire.ConversationID]*followed // guarded by mu; the empty id is the user's own log
	owned []ownEntry                        // guarded by mu; used as a ring buffer once it is full
	next  int                               // the index in owned to overwrite next; guarded by mu
}

// followed is a session's progress in one log. Its mutable fields are guarded by the feed's pushMu unless noted
// otherwise.
type followed struct {
	id      wire.ConversationID
	preset  state.Preset // 0 for the user's own log
	fromEnd bool         // the subscription starts at the current end of the log

	upto wire.Offset // everything up to here was pushed
	seq  wire.Seq    // the last message up to here
	time int64       // that message's time in milliseconds; 0 if unknown
	read wire.Seq    // the user's read cursor, as last seen by this session

	overtaken wire.Offset // the replies to the session's own changes up to here overtook the push of an older change

	reading bool           // a catch-up is reading missed entries, and will also read any that arrive meanwhile
	goal    wire.Offset    // the offset that the catch-up must reach
	last    *tail.Batch    // the batch that ended the subscription during the catch-up
	unread  *pendingUnread // an unread count to push once upto reaches its offset

	ending bool // guarded by the feed's mu; the subscription ended during the catch-up
}

// maxOwned is how many of its own entries a session remembers.
const maxOwned = 256

// ownEntry identifies an entry that one of the session's requests created. The session must remember it, because an
// entry read from the log has no origin.
type ownEntry struct {
	id     wire.ConversationID
	offset wire.Offset
}

// markOwn remembers an entry that the session has made.
func (f *feed) markOwn(id wire.ConversationID, offset wire.Offset) {
	if offset == 0 {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(f.owned) < maxOwned { // grow on demand, because most sessions only receive
		f.owned = append(f.owned, ownEntry{id, offset})
		return
	}
	f.owned[f.next] = ownEntry{id, offset}
	f.next = (f.next + 1) % maxOwned
}

func (f *feed) isOwn(id wire.ConversationID, offset wire.Offset) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	for i := range f.owned {
		if f.owned[i].offset == offset && f.owned[i].id == id {
			return true
		}
	}
	return false
}

// newestOwn returns the offset of the newest entry that markOwn has recorded for a log, or 0 if there is none.
func (f *feed) newestOwn(id wire.ConversationID) (newest wire.Offset) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for i := range f.owned {
		if f.owned[i].id == id {
			newest = max(newest, f.owned[i].offset)
		}
	}
	return newest
}

// of returns the session's progress in a log, or nil if it does not follow the log.
func (f *feed) of(id wire.ConversationID) *followed {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.byID[id]
}

// getOrAdd returns the session's progress in a log. If there is none yet, it starts tracking the log after the given
// offset.
func (f *feed) getOrAdd(id wire.ConversationID, after wire.Offset) *followed {
	f.mu.Lock()
	defer f.mu.Unlock()
	if l := f.byID[id]; l != nil {
		return l
	}
	l := &followed{id: id, upto: after}
	f.putLocked(l)
	return l
}

// put starts tracking a log. If the log is tracked already, fresh is false, and ending reports whether that
// subscription is about to be dropped.
func (f *feed) put(l *followed) (fresh, ending bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if old := f.byID[l.id]; old != nil {
		return false, old.ending
	}
	f.putLocked(l)
	return true, false
}

// started records the starting offset of a subscription that began at the end of the log.
func (f *feed) started(l *followed, after wire.Offset) {
	if l.fromEnd {
		f.pushMu.Lock()
		defer f.pushMu.Unlock()
		l.upto = max(l.upto, after)
	}
}

// end marks a log to be dropped once its catch-up has finished.
func (f *feed) end(l *followed) {
	f.mu.Lock()
	defer f.mu.Unlock()
	l.ending = true
}

func (f *feed) putLocked(l *followed) {
	if f.byID == nil {
		f.byID = map[wire.ConversationID]*followed{}
	}
	f.byID[l.id] = l
}

func (f *feed) drop(l *followed) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.byID[l.id] == l {
		delete(f.byID, l.id)
	}
}

// all returns the followed conversations, without the user's own log.
func (f *feed) all() []*followed {
	f.mu.Lock()
	defer f.mu.Unlock()
	all := make([]*followed, 0, len(f.byID))
	for id, l := range f.byID {
		if id != "" {
			all = append(all, l)
		}
	}
	return all
}

// seqOf resolves a position to a sequence without a query, if it can: usually the
// position is that of the message pushed last.
func (f *feed) seqOf(p ask.PlaceIn) (wire.Seq, bool) {
	named, ok := p.Message.Seq(p.Conversation)
	if ok && p.Time == 0 {
		return named, true
	}
	l := f.of(p.Conversation)
	if l == nil {
		return 0, false
	}
	f.pushMu.Lock()
	defer f.pushMu.Unlock()
	switch {
	case l.time == 0 || p.Time < l.time:
		return 0, false
	case p.Time == l.time && p.Message != "" && named != l.seq:
		return 0, false
	default:
		return max(l.seq, named), true
	}
}

// receiptTime returns the timestamp for a receipt. A client treats every message up to
// that time as delivered or read. The next message may have been sent before the other
// member moved their cursor, without being on their screen yet, so the timestamp stays
// before that message's.
func (f *feed) receiptTime(id wire.ConversationID, passed wire.Seq, stamp int64, one *state.Asked) int64 {
	l := f.of(id)
	if l == nil {
		return one.Timestamp
	}
	f.pushMu.Lock()
	defer f.pushMu.Unlock()
	switch {
	case l.reading || l.seq > passed+1:
		return one.Timestamp // the next message's time is unknown
	case l.seq == passed+1:
		return max(one.Timestamp, min(stamp, l.time-1))
	default:
		return stamp
	}
}

// presetOf returns the kind of a conversation that the session follows, or 0 if it does not follow it.
func (c *client) presetOf(id wire.ConversationID) state.Preset {
	if l := c.feed.of(id); l != nil {
		return l.preset
	}
	return 0
}

// Deliver implements tail.Sink.
func (c *client) Deliver(b *tail.Batch) bool {
	c.feed.pushMu.Lock()
	defer c.feed.pushMu.Unlock()
	l := c.feed.getOrAdd(b.Log.Conversation, b.After)
	switch {
	case l.reading:
		l.goal = max(l.goal, b.Upto)
		if b.Ended {
			l.last = b
			c.feed.end(l)
		}
		return true
	case b.Behind && b.Ended:
		c.feed.drop(l) // the missed entries can no longer be read
		return true
	case b.Behind:
		if l.id == "" {
			c.revalidateLater()
		}
		l.upto, l.goal, l.reading = max(l.upto, b.After), b.Upto, true
		c.run(func(ctx context.Context) { c.readMissed(ctx, l) })
		return true
	}
	var few [16]outgoing
	out := c.pushesLocked(few[:0], l, b)
	if !c.send(out, b.Ended) {
		return false
	}
	c.reachedLocked(l, b)
	return true
}

// pushesLocked appends the session's pushes for a batch. It inserts a pending unread count at its offset among them.
func (c *client) pushesLocked(out []outgoing, l *followed, b *tail.Batch) []outgoing {
	unread := l.unread
	for _, e := range b.Entries {
		if e.Offset <= l.upto {
			continue // already pushed: the edge's batch overlaps what the catch-up read
		}
		if unread != nil && e.Offset > unread.offset {
			out, unread = append(out, unread.push), nil
		}
		if c.skipsEntry(l, b.Log.Conversation, e) {
			continue
		}
		out = c.translate(out, l, b, e)
	}
	if unread != nil && b.Upto >= unread.offset {
		out = append(out, unread.push)
	}
	return out
}

// reachedLocked records that a batch was pushed.
func (c *client) reachedLocked(l *followed, b *tail.Batch) {
	for _, e := range b.Entries {
		if e.Offset > l.upto {
			c.noteRemovalLocked(l.id, e)
		}
		if e.Kind == state.EntryMessage && e.Message != nil {
			l.seq, l.time = e.Message.Seq, e.Message.Timestamp
		}
	}
	l.upto = max(l.upto, b.Upto)
	if l.unread != nil && l.upto >= l.unread.offset {
		l.unread = nil
	}
	if b.Ended {
		c.feed.drop(l)
	}
}

// unfollow unsubscribes from a conversation. The caller must not hold a lock of the edge.
func (c *client) unfollow(id wire.ConversationID) {
	l := c.feed.of(id)
	if l == nil || id == "" {
		return
	}
	if sub := c.logs.Of(state.LogKey{App: c.app, Conversation: id}); sub != nil {
		c.host().Unfollow(sub)
	}
	c.feed.drop(l)
}
