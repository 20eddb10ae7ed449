package tail

import (
	"math"
	"slices"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// delivery is one push that is being delivered to a log's subscriptions. Subscriptions at the same offset share one
// batch.
type delivery struct {
	push      push
	upto      wire.Offset
	last      wire.Offset
	policy    state.Policy // only the fields that affect visibility
	selective bool         // some entry is hidden from some readers, or differs between readers
	withheld  bool         // some entry changes chat lists, although most members do not see it
	oldest    wire.Offset  // lowest offset of any message that the entries refer to
	shared    []*Batch     // unfiltered batches, one for each distinct After
}

// setNotices records the policy's Notices flag as of an offset. It ignores an older value, because pushes and answers
// can overtake each other.
func (f *followedLog) setNotices(on bool, at wire.Offset) {
	if at >= f.noticesAt {
		f.notices, f.noticesAt = on, at
	}
}

func (f *followedLog) isSelective(e *state.Entry) bool {
	if e.Kind.IsNotice() {
		return !f.notices
	}
	return e.IsSelective()
}

// isWithheld reports whether an entry is a membership change that only the users involved see, or a change to a
// community's topics.
func (f *followedLog) isWithheld(e *state.Entry) bool {
	return e.Kind.IsNotice() && !f.notices || e.Kind == state.EntryTopicActivity
}

func oldestMessage(entries []*state.Entry) wire.Offset {
	oldest := wire.Offset(math.MaxUint64)
	for _, e := range entries {
		if e.Message != nil && e.Target != 0 {
			oldest = min(oldest, e.Message.Offset)
		}
	}
	return oldest
}

// deliverLocked delivers a push to one subscription.
func (t *shardTail) deliverLocked(sub *Subscription, d *delivery) {
	if sub.waiting != nil {
		sub.noteRemoval(d.push.entries)
	}
	if sub.status != active || sub.seen >= d.upto || sub.mayBeRevoked() {
		return
	}
	gone := removal(sub.set.user, max(sub.seen, sub.granted), d.push.entries)
	if sub.behind || sub.seen < d.push.after {
		// The sink gets a "behind" batch once its queue has space. That batch covers this push too.
		if gone > 0 {
			t.endLocked(sub, gone)
			return
		}
		t.markBehindLocked(sub)
		return
	}
	if d.withheld {
		if sink, ok := sub.set.sink.(MembershipSink); ok {
			sink.MembershipChanged()
		}
	}
	b := d.batch(sub, gone)
	if len(b.Entries) == 0 && !b.Ended {
		sub.seen = b.Upto // nothing for this reader; the next batch begins where the last one ended
		return
	}
	if !sub.set.sink.Deliver(b) {
		sub.behind = true
		return
	}
	sub.sent, sub.seen = b.Upto, b.Upto
	if b.Ended {
		t.removeLocked(sub)
	}
}

// batch returns the part of the push that a subscription may see. If gone is not 0, the subscription ends at that
// offset.
func (d *delivery) batch(sub *Subscription, gone wire.Offset) *Batch {
	if sub.seen == d.push.after && gone == 0 && !d.selective && d.oldest > sub.from {
		return d.sharedAfter(sub.sent)
	}
	b := &Batch{Log: d.push.log, After: sub.sent, Upto: d.upto, Last: d.last}
	if gone > 0 {
		b.Upto, b.Ended = gone, true
	}
	for _, e := range d.push.entries {
		if e.Offset <= sub.seen || e.Offset > b.Upto || e.Target != 0 && e.Message != nil && e.Message.Offset <= sub.from {
			continue
		}
		if shown := e.For(sub.set.user, &d.policy); shown != nil {
			if b.Entries = append(b.Entries, shown); e.Kind == state.EntryCleared && sub.set.user != "" {
				sub.from = e.Offset - 1
			}
		}
	}
	return b
}

// sharedAfter returns the shared, unfiltered batch for subscriptions whose last batch ended at after. That is usually
// where the push begins. It is earlier if the entries in between were hidden from the reader.
func (d *delivery) sharedAfter(after wire.Offset) *Batch {
	for _, b := range d.shared {
		if b.After == after {
			return b
		}
	}
	b := &Batch{Log: d.push.log, After: after, Upto: d.upto, Last: d.last, Entries: d.push.entries}
	d.shared = append(d.shared, b)
	return b
}

// noteRemoval records whether entries remove or re-add the user while the registration is unanswered.
func (s *Subscription) noteRemoval(entries []*state.Entry) {
	for _, e := range entries {
		switch {
		case removes(e, s.set.user):
			s.waiting.removed = e.Offset
		case e.Kind == state.EntryMembersAdded && slices.Contains(e.Users, s.set.user):
			s.waiting.removed = 0
		}
	}
}

// removal returns the offset of the first entry past after that ends the user's membership, or 0. A user who is
// re-added in the same push must subscribe again.
func removal(user wire.UserID, after wire.Offset, entries []*state.Entry) wire.Offset {
	for _, e := range entries {
		if e.Offset > after && removes(e, user) {
			return e.Offset
		}
	}
	return 0
}

func removes(e *state.Entry, user wire.UserID) bool {
	return e.Kind == state.EntryDestroyed || e.Kind == state.EntryMembersRemoved && slices.Contains(e.Users, user)
}

// endLocked delivers a final batch that ends at upto, and removes the subscription. The client must read any
// undelivered entries up to that offset from the log.
func (t *shardTail) endLocked(sub *Subscription, upto wire.Offset) {
	b := &Batch{Log: sub.follow.log, After: sub.sent, Upto: max(upto, sub.sent), Last: sub.follow.last, Ended: true}
	b.Behind = b.Upto > b.After
	sub.set.sink.Deliver(b)
	t.removeLocked(sub)
}
