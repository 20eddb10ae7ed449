package check

import (
	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// visibility checks A8: a user never sees a message written after their removal, and a targeted message is visible only
// to its sender and targets.
//
// A page includes the log's last offset at the time of the read, and the reader must have been a member at that offset.
// The recipient of a push must have been a member when the entry was written, or have joined before it was delivered.
//
// Policies that hide history from new members are checked by browsing.
func visibility(x *index) {
	for _, t := range x.order {
		if t.log == nil || !t.hasMembers() {
			continue
		}
		for _, i := range t.events {
			e := &x.h.Events[i]
			if e.Page == nil || e.Outcome == history.Refused || e.Outcome == history.Unknown {
				continue
			}
			switch e.Op {
			case history.OpHistory, history.OpReadLog:
				if !e.Page.Ended && !t.memberAt(e.User, e.Page.Last) {
					x.report("A8", []int{i}, "%s reads %s as it is at entry %d, and is no member then", e.User, t.id, e.Page.Last)
				}
			case history.OpPush:
				for j := range e.Page.Entries {
					o := e.Page.Entries[j].Offset
					if !t.mayHave(e, o) {
						x.report("A8", []int{i}, "%s is pushed entry %d of %s, and is no member then", e.User, o, t.id)
					}
				}
			default: // returns no log content
			}
			targets(x, t, i, e)
		}
	}
}

// mayHave reports whether the event's user was allowed to see the entry at o by the end of the event.
func (t *conversation) mayHave(e *history.Event, o wire.Offset) bool {
	for _, s := range t.spans[e.User] {
		if s.to != 0 && s.to < o {
			continue // this membership ended before the entry
		}
		// Members see their own removal, and the entries from before they joined.
		return s.from <= o || int(s.from) >= len(t.earliest) || t.earliest[s.from] <= e.Until
	}
	return false
}

// targets checks that every message in a page is visible to its reader.
func targets(x *index, t *conversation, i int, e *history.Event) {
	check := func(m *history.Message) {
		if m == nil || m.Seq == 0 || int(m.Seq) > len(t.log.Messages) {
			return
		}
		if !messageFor(&t.log.Messages[m.Seq-1], e.User) {
			x.report("A8", []int{i}, "%s sees message %d of %s, which is for %v", e.User, m.Seq, t.id, t.log.Messages[m.Seq-1].Targets)
		}
	}
	for j := range e.Page.Messages {
		check(&e.Page.Messages[j])
	}
	for j := range e.Page.Entries {
		check(e.Page.Entries[j].Message)
	}
}
