package state

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// LogSince returns the newest non-message entries of a conversation's log, in ascending order. It returns only entries
// that are stamped later than sinceMillis, and whose kinds LeanCloud's protocol can represent. truncated reports
// whether the oldest of those entries were left out to fit the page. An entry about an edit or a recall has the
// message's current version.
//
// It does not check access: the caller filters with [Entry.For].
func (s *Listings) LogSince(app wire.AppID, id wire.ConversationID, sinceMillis int64, limit int) (entries []*Entry, truncated bool, err error) {
	v, err := s.View()
	if err != nil {
		return nil, false, err
	}
	c := conversationView{conversation: loadConversation(v, conversationScope(app, id)), v: v}
	if r := c.live(v.Now()); r != kernel.None {
		return nil, false, closeRefused(v, &kernel.RefusedError{Refusal: r})
	}
	entries, truncated = entryScanner{v: v, scope: c.scope, table: tableEntry}.newerThan(sinceMillis, limit)
	for _, e := range entries {
		if e.Target != 0 {
			e.Message = loadMessage(v, c.scope, e.Target).Preview()
		}
	}
	return entries, truncated, v.Close()
}

// UserLogSince returns the newest entries of a user's log that are stamped later than sinceMillis, in ascending order.
// truncated reports whether the oldest of those entries were left out to fit the page.
func (s *Listings) UserLogSince(app wire.AppID, user wire.UserID, sinceMillis int64, limit int) (entries []*Entry, truncated bool, err error) {
	v, err := s.View()
	if err != nil {
		return nil, false, err
	}
	entries, truncated = entryScanner{v: v, scope: userScope(app, user), table: tableUserEntry}.newerThan(sinceMillis, limit)
	return entries, truncated, v.Close()
}

// entryScanner scans a table of log entries backwards, by time.
type entryScanner struct {
	v     kernel.Reader
	scope kernel.Scope
	table byte
}

// each calls f with the entries that are stamped later than sinceMillis, newest first, until f returns false. The scan
// stops at the first entry that is stamped sinceMillis or earlier. All entries that precede that entry in the log were
// written before it, so they are skipped even if a wrong clock gave them later stamps.
func (s entryScanner) each(sinceMillis int64, f func(*Entry) bool) {
	prefix := s.scope.Key(nil, s.table)
	s.v.ScanBack(prefix, kernel.PrefixEnd(prefix), func(key, value []byte) bool {
		e, err := decodeEntryRow(wire.Offset(kernel.LastNumber(key)), value)
		if err != nil {
			s.v.Fail(err)
			return false
		}
		return e.Stamp > sinceMillis && f(e)
	})
}

// newerThan returns the newest entries stamped later than sinceMillis, in ascending order.
func (s entryScanner) newerThan(sinceMillis int64, limit int) (entries []*Entry, truncated bool) {
	size := 0
	s.each(sinceMillis, func(e *Entry) bool {
		if e.Kind >= EntryPolicy && e.Kind < EntryJoined || e.Kind >= EntryApplied {
			return true // skip the kinds that LeanCloud's protocol, which syncs by time, cannot represent
		}
		if truncated = len(entries) == limit || size > pageBytes; truncated {
			return false
		}
		entries = append(entries, e)
		size += e.size()
		return true
	})
	slices.Reverse(entries)
	return entries, truncated
}

// MessageChanges lists the messages of a conversation that were edited or recalled after a time.
type MessageChanges struct {
	Messages []*Message // current versions, each once, in the order of their last changes
	More     bool       // there are more messages, which were changed later than the last one here
	Recalled bool       // a message was recalled or has disappeared, on this page or a later one
}

// MessagesChanged returns the first page of messages that were edited or recalled after sinceMillis, and that the
// reader may see.
func (s *Listings) MessagesChanged(app wire.AppID, id wire.ConversationID, reader wire.UserID, sinceMillis int64) (MessageChanges, error) {
	v, err := s.View()
	if err != nil {
		return MessageChanges{}, err
	}
	c, a, refused := access(v, conversationScope(app, id), reader)
	if refused != nil {
		return MessageChanges{}, closeRefused(v, refused)
	}
	var changes MessageChanges
	if c.info.Patched <= sinceMillis {
		return changes, v.Close() // Patched is the time of the last change
	}
	targets := c.changedSince(sinceMillis, a.AfterSeq, &changes)
	size := 0
	for _, t := range targets {
		if changes.More = len(changes.Messages) == wire.MaxPageEntries || size > pageBytes; changes.More {
			break
		}
		if m := loadMessage(v, c.scope, t).asRecalled(); m != nil && m.Edited > sinceMillis && m.visibleTo(reader) && !c.hidden[t] {
			changes.Messages = append(changes.Messages, m)
			size += m.size()
		}
	}
	slices.SortStableFunc(changes.Messages, func(a, b *Message) int { return cmp.Compare(a.Edited, b.Edited) })
	return changes, v.Close()
}

// changedSince lists the messages after afterSeq that were changed after sinceMillis, in the order of their last
// changes. It also sets changes.Recalled.
func (c conversationView) changedSince(sinceMillis int64, afterSeq wire.Seq, changes *MessageChanges) []wire.Seq {
	var targets []wire.Seq
	seen := map[wire.Seq]bool{}
	entryScanner{v: c.v, scope: c.scope, table: tableEntry}.each(sinceMillis, func(e *Entry) bool {
		if e.Kind != EntryEdited && e.Kind != EntryRecalled && e.Kind != EntryDisappeared || e.Target <= afterSeq {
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
