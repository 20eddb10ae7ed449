package state

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// LogSince returns the entries of a conversation's log that are not messages and
// are younger than a time in milliseconds: the newest of them, in ascending order,
// and whether it cut others off. Edited and recalled messages are as they are now.
// It does not ask who wants to know: see [Entry.For].
func (s *Listings) LogSince(app wire.AppID, id wire.ConversationID, since int64, limit int) (entries []*Entry, cut bool, err error) {
	v, err := s.View()
	if err != nil {
		return nil, false, err
	}
	c := reading{conversation: loadConversation(v, conversationScope(app, id)), v: v}
	if r := c.live(v.Now()); r != kernel.None {
		return nil, false, closeRefused(v, &kernel.RefusedError{Refusal: r})
	}
	entries, cut = younger{v: v, scope: c.scope, table: tableEntry}.than(since, limit)
	for _, e := range entries {
		if e.Target != 0 {
			e.Message = loadMessage(v, c.scope, e.Target).Preview()
		}
	}
	return entries, cut, v.Close()
}

// UserLogSince returns the entries of a user's log that are younger than a time in
// milliseconds: the newest of them, in ascending order, and whether it cut others
// off.
func (s *Listings) UserLogSince(app wire.AppID, user wire.UserID, since int64, limit int) (entries []*Entry, cut bool, err error) {
	v, err := s.View()
	if err != nil {
		return nil, false, err
	}
	entries, cut = younger{v: v, scope: userScope(app, user), table: tableUserEntry}.than(since, limit)
	return entries, cut, v.Close()
}

// younger reads a table of entries from its end.
type younger struct {
	v     kernel.Reader
	scope kernel.Scope
	table byte
}

// each calls f with the entries after a time, the newest first, until it returns
// false. It stops at the first earlier one: those before it are older, whatever their times say.
func (y younger) each(since int64, f func(*Entry) bool) {
	prefix := y.scope.Key(nil, y.table)
	y.v.ScanBack(prefix, kernel.PrefixEnd(prefix), func(key, value []byte) bool {
		e, err := decodeEntryRow(wire.Offset(kernel.LastNumber(key)), value)
		if err != nil {
			y.v.Fail(err)
			return false
		}
		return e.Stamp > since && f(e)
	})
}

// than returns the newest entries after a time.
func (y younger) than(since int64, limit int) (entries []*Entry, cut bool) {
	size := 0
	y.each(since, func(e *Entry) bool {
		if e.Kind >= EntryPolicy && e.Kind < EntryJoined || e.Kind >= EntryApplied {
			return true // who asks by time has no words for it
		}
		if cut = len(entries) == limit || size > pageBytes; cut {
			return false
		}
		entries = append(entries, e)
		size += e.size()
		return true
	})
	slices.Reverse(entries)
	return entries, cut
}

// MessageChanges is which messages of a conversation were edited or recalled after a
// time.
type MessageChanges struct {
	Messages []*Message // as they are now, each once, in the order of their changes
	More     bool       // there are others, changed later than the last one
	Recalled bool       // some of all were recalled
}

// MessagesChanged returns the messages that a reader may see and that were edited or
// recalled after a time in milliseconds: the first ones that fill a page.
func (s *Listings) MessagesChanged(app wire.AppID, id wire.ConversationID, reader wire.UserID, since int64) (MessageChanges, error) {
	v, err := s.View()
	if err != nil {
		return MessageChanges{}, err
	}
	c, a, refused := access(v, conversationScope(app, id), reader)
	if refused != nil {
		return MessageChanges{}, closeRefused(v, refused)
	}
	var changes MessageChanges
	if c.info.Patched <= since {
		return changes, v.Close() // the info knows the last one
	}
	targets := c.changedSince(since, a.AfterSeq, &changes)
	size := 0
	for _, t := range targets {
		if changes.More = len(changes.Messages) == wire.MaxPageEntries || size > pageBytes; changes.More {
			break
		}
		if m := loadMessage(v, c.scope, t).asRecalled(); m != nil && m.Edited > since && m.visibleTo(reader) && !c.hidden[t] {
			changes.Messages = append(changes.Messages, m)
			size += m.size()
		}
	}
	slices.SortStableFunc(changes.Messages, func(a, b *Message) int { return cmp.Compare(a.Edited, b.Edited) })
	return changes, v.Close()
}

// changedSince lists the messages past a sequence that were changed after a time, in
// the order of their last changes.
func (c reading) changedSince(since int64, past wire.Seq, changes *MessageChanges) []wire.Seq {
	var targets []wire.Seq
	seen := map[wire.Seq]bool{}
	younger{v: c.v, scope: c.scope, table: tableEntry}.each(since, func(e *Entry) bool {
		if e.Kind != EntryEdited && e.Kind != EntryRecalled && e.Kind != EntryDisappeared || e.Target <= past {
			return true
		}
		changes.Recalled = changes.Recalled || e.Kind != EntryEdited
		if !seen[e.Target] {
			seen[e.Target] = true
			targets = append(targets, e.Target)
		}
		return true
	})
	slices.Reverse(targets)
	return targets
}
