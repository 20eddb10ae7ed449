package check

import (
	"math"
	"slices"
	"time"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// changes checks A10: once an edit or recall is acknowledged or observed, the old version of the message never
// reappears.
//
//   - A strong read on any node must reflect all earlier changes and strong reads.
//   - Every read must reflect the earlier changes, reads and pushes of its own session.
//   - The final state of each replica must reflect all changes and strong reads.
//
// Two versions are ordered by their edit timestamps or, if one is unknown, by the real-time order of the edits.
func changes(x *index) {
	for _, t := range x.order {
		v := newVersions(x, t)
		for _, i := range t.events {
			e := &x.h.Events[i]
			switch {
			case e.Op == history.OpPush:
				v.pushed(i, e)
			case e.Outcome == history.OK && (e.Op == history.OpHistory || e.Op == history.OpReadLog):
				v.page(i, e)
			}
		}
		for _, c := range t.logs {
			r := readInfo{event: -1, at: forever, strong: true, where: "on " + string(c.node)}
			for i := range c.log.Messages {
				v.verify(r, &c.log.Messages[i])
			}
			for i := range c.log.Entries {
				if m := c.log.Entries[i].Message; m != nil {
					v.verify(r, m)
				}
			}
		}
	}
}

// versions tracks the known versions of the messages in one conversation.
type versions struct {
	x       *index
	t       *conversation
	changes map[wire.Seq][]change
	edited  map[string]int64     // edit timestamp of each version, by message body
	seen    map[viewKey][]change // observed versions, oldest first
}

// viewKey identifies a message as observed by one session. An empty client stands for all strong reads.
type viewKey struct {
	client string
	seq    wire.Seq
}

// change is an attempted edit or recall, or an observed version.
type change struct {
	event     int
	at, until time.Duration
	acked     bool
	client    string
	recall    bool
	body      string
	edited    int64 // edit timestamp; set only for an observed version
}

// readInfo describes the read that returned a message.
type readInfo struct {
	event  int // -1 for a replica's final state
	at     time.Duration
	strong bool
	client string
	where  string
}

func newVersions(x *index, t *conversation) *versions {
	v := &versions{x: x, t: t, changes: map[wire.Seq][]change{}, edited: map[string]int64{}, seen: map[viewKey][]change{}}
	learn := func(m *history.Message) {
		if m != nil && m.Edited != 0 && !m.Recalled {
			v.edited[m.Body] = m.Edited
		}
	}
	for _, i := range t.events {
		e := &x.h.Events[i]
		if (e.Op == history.OpEdit || e.Op == history.OpRecall) && e.Outcome != history.Refused {
			c := change{event: i, at: e.At, until: e.Until, acked: e.Outcome == history.OK, client: e.Client, recall: e.Op == history.OpRecall, body: e.Message.Body}
			v.changes[e.Message.Seq] = append(v.changes[e.Message.Seq], c)
		}
		if e.Page != nil {
			for j := range e.Page.Messages {
				learn(&e.Page.Messages[j])
			}
			for j := range e.Page.Entries {
				learn(e.Page.Entries[j].Message)
			}
		}
	}
	return v
}

func (v *versions) page(i int, e *history.Event) {
	r := readInfo{event: i, at: e.At, strong: e.Strong, client: e.Client, where: "in a read"}
	each := func(m *history.Message) {
		v.verify(r, m)
		if r.strong {
			v.note(viewKey{"", m.Seq}, i, e.Until, m.Edited)
		}
		v.note(viewKey{r.client, m.Seq}, i, e.Until, m.Edited)
	}
	for j := range e.Page.Messages {
		each(&e.Page.Messages[j])
	}
	for j := range e.Page.Entries {
		if m := e.Page.Entries[j].Message; m != nil {
			each(m)
		}
	}
}

// pushed records the versions that were pushed to a session. It does not verify them, because a delayed push may carry
// an old version.
func (v *versions) pushed(i int, e *history.Event) {
	for j := range e.Page.Entries {
		if m := e.Page.Entries[j].Message; m != nil {
			v.note(viewKey{e.Client, m.Seq}, i, e.Until, m.Edited)
		}
	}
}

func (v *versions) note(what viewKey, event int, until time.Duration, edited int64) {
	if edited > v.newest(what, math.MaxInt64).edited {
		v.seen[what] = append(v.seen[what], change{event: event, until: until, edited: edited})
	}
}

// newest returns the newest version of a message that was observed before the given time.
func (v *versions) newest(what viewKey, before time.Duration) change {
	for _, form := range slices.Backward(v.seen[what]) {
		if form.until < before {
			return form
		}
	}
	return change{event: -1}
}

func (v *versions) verify(r readInfo, m *history.Message) {
	for _, c := range v.changes[m.Seq] {
		if c.acked && c.until < r.at && (r.strong || c.client == r.client) && v.older(m, &c) {
			what := "edited to say " + c.body
			if c.recall {
				what = "recalled"
			}
			v.x.report("A10", validEvents(c.event, r.event), "message %d of %s was %s, and %s it says %q", m.Seq, v.t.id, what, r.where, m.Body)
		}
	}
	form := v.newest(viewKey{"", m.Seq}, r.at)
	if own := v.newest(viewKey{r.client, m.Seq}, r.at); !r.strong || own.edited > form.edited {
		form = own
	}
	if form.edited > m.Edited {
		v.x.report("A10", validEvents(form.event, r.event), "message %d of %s was seen as it was after %d, and %s again as of %d", m.Seq, v.t.id, form.edited, r.where, m.Edited)
	}
}

// older reports whether version m is certainly older than the acknowledged change c.
func (v *versions) older(m *history.Message, c *change) bool {
	switch {
	case m.Recalled:
		return false // a recall is always the last version
	case c.recall, m.Edited == 0:
		return true
	case m.Body == c.body:
		return false
	}
	if mine, known := v.edited[c.body]; known {
		return m.Edited < mine
	}
	for _, other := range v.changes[m.Seq] {
		if other.body == m.Body && other.acked && other.until < c.at {
			return true
		}
	}
	return false
}
