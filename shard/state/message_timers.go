package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// maxAheadMillis bounds a disappearing message's lifetime, a poll's duration, and how far ahead a message is scheduled.
const maxAheadMillis = 366 * dayMillis

// timedFields encodes or decodes the fields of polls and disappearing messages.
func (c *Carried) timedFields(f *fieldCodec) {
	if c.Traits&TraitPoll != 0 {
		if c.Poll == nil {
			c.Poll = new(Poll)
		}
		f.values(c.Poll)
	}
	if c.Traits&TraitDisappearing != 0 {
		f.values(&c.Lifetime)
	}
}

// checkTimed refuses an invalid lifetime or poll for a message that is sent at the given time.
func (c *Carried) checkTimed(at int64) kernel.Result {
	switch {
	case c.Traits&TraitDisappearing != 0 && (c.Lifetime <= 0 || c.Lifetime > maxAheadMillis):
		return refuseLifetime()
	case c.Poll != nil:
		return c.Poll.check(at)
	default:
		return kernel.Result{}
	}
}

// startTimers sets the timers that delete a new message and close its poll. If the conversation has a lifetime for
// messages, startTimers first caps the message's own lifetime at that value. A message without a lifetime gets the
// conversation's.
func (c *conversation) startTimers(t *txn, m *Message) {
	if limit := c.info.Policy.DisappearMillis; limit != 0 && (!m.Is(TraitDisappearing) || m.More.Lifetime > limit) {
		more := m.changeMore()
		more.Traits, more.Lifetime = more.Traits|TraitDisappearing, limit
	}
	c.setMessageTimers(t, m)
}

func (c *conversation) setMessageTimers(t *txn, m *Message) {
	key := c.scope.Number(nil, tableMessage, uint64(m.Seq))
	if m.Is(TraitDisappearing) {
		t.SetTimer(m.Disappears(), timerDisappear, key)
	}
	if m.Is(TraitPoll) && m.More.Poll.Closes != 0 {
		t.SetTimer(m.More.Poll.Closes, timerPoll, key)
	}
}

// sweepMessage handles a timer that startTimers has set. Before acting, it checks that the stored message is really
// due, because the timer might have been set for a different message with the same sequence number. That happens when a
// backup is restored over an existing conversation: the backup's timers are written, but the backup's messages are not.
func sweepMessage(t *txn, w kernel.Timer) kernel.Refusal {
	s, _, err := kernel.SplitKey(w.Row)
	if err != nil {
		return kernel.None
	}
	switch c, m := t.conversation(s), loadMessage(t, s, wire.Seq(kernel.LastNumber(w.Row))); {
	case m == nil:
	case c == nil: // a restore has not written the conversation's head row yet
		return kernel.NotFound
	case c.live(t.Stamp) != kernel.None:
	case w.Kind == timerDisappear && (m.Deleted || m.Is(TraitDisappearing) && m.Disappears() <= t.Stamp):
		c.disappear(t, m)
	case w.Kind == timerPoll && m.Is(TraitPoll) && m.More.Poll.isOver(t.Stamp):
		c.closePoll(t, m)
	}
	return kernel.None
}
