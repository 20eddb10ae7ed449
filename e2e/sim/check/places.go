package check

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// places checks A2: a conversation's sequence numbers and offsets are 1, 2, 3 … without gaps or duplicates. The content
// at a position never changes, except by edits and recalls. All reads, pushes and acknowledgements must therefore agree
// on each position, at any time and on any node.
func places(x *index) {
	for _, t := range x.order {
		for _, c := range t.logs {
			contiguous(x, t, &c)
		}
		p := &positions{x: x, t: t, bySeq: map[wire.Seq]observed{}, byOffset: map[wire.Offset]observed{}}
		for _, i := range t.events {
			p.event(i, &x.h.Events[i])
		}
		for _, c := range t.logs {
			for i := range c.log.Entries {
				p.entry(-1, &c.log.Entries[i])
			}
			for i := range c.log.Messages {
				p.message(-1, &c.log.Messages[i])
			}
		}
	}
}

// contiguous checks that the offsets and sequence numbers in one replica's log are consecutive.
func contiguous(x *index, t *conversation, c *replicaLog) {
	l := c.log
	if len(l.Messages) != int(l.LastSeq) {
		x.report("A2", nil, "%s has %d messages of %s, and says that the last one is %d", c.node, len(l.Messages), t.id, l.LastSeq)
	}
	if len(l.Entries) != int(l.LastOffset) {
		x.report("A2", nil, "%s has %d entries of %s, and says that the last one is %d", c.node, len(l.Entries), t.id, l.LastOffset)
	}
	for i := range l.Messages {
		if l.Messages[i].Seq != wire.Seq(i+1) {
			x.report("A2", nil, "on %s message %d of %s has the sequence %d", c.node, i+1, t.id, l.Messages[i].Seq)
			break
		}
	}
	seq := wire.Seq(0)
	for i := range l.Entries {
		e := &l.Entries[i]
		if e.Offset != wire.Offset(i+1) {
			x.report("A2", nil, "on %s entry %d of %s has the offset %d", c.node, i+1, t.id, e.Offset)
			break
		}
		if e.Kind != history.EntryMessage {
			continue
		}
		if seq++; e.Message == nil || e.Message.Seq != seq || e.Message.Offset != e.Offset {
			x.report("A2", nil, "on %s entry %d of %s is %+v, and should be message %d", c.node, i+1, t.id, e.Message, seq)
			break
		}
	}
}

// positions records what was observed at each sequence number and offset of one conversation.
type positions struct {
	x        *index
	t        *conversation
	bySeq    map[wire.Seq]observed
	byOffset map[wire.Offset]observed
}

// observed is the content that was observed at one position.
type observed struct {
	event     int // -1 for a replica's final state
	entry     *history.Entry
	message   *history.Message
	body      string // the original, unedited body, once it has been observed
	bodyEvent int    // the event that showed body; -2 if there is none yet
	edited    int64  // timestamp of the last observed edit
}

func (p *positions) event(i int, e *history.Event) {
	switch e.Op {
	case history.OpSend:
		if e.Outcome == history.OK {
			p.message(i, e.Message)
		}
	case history.OpHistory, history.OpReadLog, history.OpPush:
		if e.Page == nil {
			return
		}
		for j := range e.Page.Messages {
			p.message(i, &e.Page.Messages[j])
		}
		for j := range e.Page.Entries {
			p.entry(i, &e.Page.Entries[j])
		}
	default: // returns no log content
	}
}

func (p *positions) entry(i int, e *history.Entry) {
	old, seen := p.byOffset[e.Offset]
	switch {
	case !seen:
		p.byOffset[e.Offset] = observed{event: i, entry: e}
	case !sameEntry(old.entry, e):
		p.x.report("A2", validEvents(old.event, i), "entry %d of %s is %s and %s", e.Offset, p.t.id, describe(old.entry), describe(e))
	}
	if e.Message != nil {
		p.message(i, e.Message)
	}
}

func (p *positions) message(i int, m *history.Message) {
	old, seen := p.bySeq[m.Seq]
	if !seen {
		old = observed{event: i, message: m, bodyEvent: -2}
	} else if o := old.message; o.ID != m.ID || o.Offset != m.Offset || o.From != m.From || o.Time != m.Time {
		p.x.report("A2", validEvents(old.event, i), "message %d of %s is %+v and %+v", m.Seq, p.t.id, *o, *m)
		return
	}
	if m.Edited == 0 && !m.Recalled {
		switch {
		case old.bodyEvent == -2:
			old.body, old.bodyEvent = m.Body, i
			p.checkSent(i, m)
		case old.body != m.Body:
			p.x.report("A2", validEvents(old.bodyEvent, i), "message %d of %s says %q and %q", m.Seq, p.t.id, old.body, m.Body)
		}
	}
	if m.Edited != 0 && !m.Recalled && old.edited != m.Edited {
		old.edited = m.Edited
		p.checkEdit(i, m)
	}
	p.bySeq[m.Seq] = old
}

// checkEdit checks that the message's sender attempted this edit, and that it was not refused.
func (p *positions) checkEdit(i int, m *history.Message) {
	by, tried := p.x.edits[m.Body]
	if !tried {
		p.x.report("A2", validEvents(i), "message %d of %s says %q, to which nobody has edited it", m.Seq, p.t.id, m.Body)
		return
	}
	switch e := &p.x.h.Events[by]; {
	case e.Message.ID != m.ID || e.User != m.From:
		p.x.report("A2", validEvents(i, by), "message %d of %s says %q, to which %s has edited %s", m.Seq, p.t.id, m.Body, e.User, e.Message.ID)
	case e.Outcome == history.Refused:
		p.x.report("A3", validEvents(i, by), "the edit of message %d of %s to %q was refused, and is done", m.Seq, p.t.id, m.Body)
	}
}

// checkSent checks that the message's sender attempted to send this body to this conversation.
func (p *positions) checkSent(i int, m *history.Message) {
	s := p.x.bodies[m.Body]
	switch {
	case s == nil:
		p.x.report("A2", validEvents(i), "message %d of %s says %q, which nobody has sent", m.Seq, p.t.id, m.Body)
	case s.conversation != p.t || s.user != m.From:
		p.x.report("A2", validEvents(i, s.tries[0]), "message %d of %s is from %s and says %q, which %s has sent to %s", m.Seq, p.t.id, m.From, m.Body, s.user, s.conversation.id)
	}
}

// sameEntry compares the immutable fields of two entries.
func sameEntry(a, b *history.Entry) bool {
	if a.Kind != b.Kind || a.Actor != b.Actor {
		return false
	}
	if a.Message != nil && b.Message != nil && a.Message.Seq != b.Message.Seq {
		return false
	}
	return slices.Equal(a.Users, b.Users)
}

func describe(e *history.Entry) string {
	text := fmt.Sprintf("%s by %s %v", e.Kind, e.Actor, e.Users)
	if e.Message != nil {
		text += " " + e.Message.Body
	}
	return text
}

// validEvents returns the given event indexes without the negative placeholders.
func validEvents(events ...int) []int {
	return slices.DeleteFunc(events, func(i int) bool { return i < 0 })
}
