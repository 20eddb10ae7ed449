package check

import (
	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// retries checks A3: a retry with the same idempotency key returns the same message ID and sequence number, even after
// a failover. The message appears in the log once, or not at all if it was definitely refused.
func retries(x *index) {
	for _, s := range x.sends {
		for _, i := range s.tries {
			if e := &x.h.Events[i]; e.Outcome == history.OK {
				a, b := x.h.Events[s.acked].Message, e.Message
				if a.ID != b.ID || a.Seq != b.Seq || a.Offset != b.Offset || a.Time != b.Time {
					x.report("A3", []int{s.acked, i}, "%q is acknowledged as %d (%s) and as %d (%s)", s.body, a.Seq, a.ID, b.Seq, b.ID)
				}
			}
		}
	}
	for _, t := range x.order {
		onceEach(x, t)
	}
}

// onceEach checks that each message body in a conversation has only one sequence number.
func onceEach(x *index, t *conversation) {
	seen := map[string]sighting{}
	for _, i := range t.events {
		e := &x.h.Events[i]
		if e.Page == nil {
			continue
		}
		for j := range e.Page.Messages {
			once(x, t, seen, i, &e.Page.Messages[j])
		}
		for j := range e.Page.Entries {
			if m := e.Page.Entries[j].Message; m != nil {
				once(x, t, seen, i, m)
			}
		}
	}
	for _, c := range t.logs {
		for i := range c.log.Messages {
			once(x, t, seen, -1, &c.log.Messages[i])
		}
	}
}

// sighting records where a message body was first seen.
type sighting struct {
	event int
	seq   wire.Seq
}

// once checks that a message body has only one sequence number, and that its send was not refused.
func once(x *index, t *conversation, seen map[string]sighting, i int, m *history.Message) {
	if m.Edited != 0 || m.Recalled {
		return
	}
	old, was := seen[m.Body]
	if !was {
		seen[m.Body] = sighting{event: i, seq: m.Seq}
		if s := x.bodies[m.Body]; s != nil && s.denied(x) {
			x.report("A3", validEvents(s.refused, i), "%q was refused, and is message %d of %s", m.Body, m.Seq, t.id)
		}
		return
	}
	if old.seq != m.Seq {
		x.report("A3", validEvents(append([]int{old.event, i}, x.triesOf(m.Body)...)...), "%q is message %d and message %d of %s", m.Body, old.seq, m.Seq, t.id)
		seen[m.Body] = sighting{event: i, seq: m.Seq}
	}
}

func (x *index) triesOf(body string) []int {
	if s := x.bodies[body]; s != nil {
		return append([]int(nil), s.tries...)
	}
	return nil
}

// denied reports whether a send was definitely refused: no attempt was acknowledged, and every attempt with an unknown
// outcome ended before the last refused attempt began.
func (s *send) denied(x *index) bool {
	if s.refused < 0 || s.acked >= 0 {
		return false
	}
	for _, i := range s.tries {
		if e := &x.h.Events[i]; e.Outcome == history.Unknown && e.Until >= x.h.Events[s.refused].At {
			return false
		}
	}
	return true
}
