package check

import (
	"slices"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// receipts checks A18 for read receipts: each acknowledged receipt from a recipient is counted once, and no receipt is
// counted unless it was sent.
func receipts(c *chatIndex) {
	for _, t := range c.transcripts {
		for i := range t.Posts {
			if p := &t.Posts[i]; p.Tally != nil {
				tally(c, t, p)
			}
		}
	}
	c.acknowledged(history.OpReceipt, func(i int, e *history.Event) {
		t, p := c.post(e.Chat())
		if p == nil || !t.stillFor(p, e.Chat().User) {
			return
		}
		if p.Tally == nil || !slices.Contains(p.Tally.Readers, e.Chat().User) {
			c.report("A18", []int{i}, "the receipt of %s for message %d of %s is lost", e.Chat().User, p.Seq, t.Conversation)
		}
	})
}

// receiptCounts checks A18 for the receipt counts that senders read. A count may lag until the final phase, but is
// never too high.
func receiptCounts(c *chatIndex) {
	c.acknowledged(history.OpTally, func(i int, e *history.Event) {
		_, p := c.post(e.Chat())
		if p == nil || p.Tally == nil {
			return
		}
		got, tried := e.Chat().Tally, c.receiptSenders(e.Chat().Conversation, p.Seq, i)
		if got.Audience != p.Tally.Audience || got.Read > min(len(tried), p.Tally.Read) || !within(got.Readers, tried) || !within(got.Readers, p.Tally.Readers) ||
			e.Strong && (got.Read != p.Tally.Read || !slices.Equal(got.Readers, p.Tally.Readers)) {
			c.report("A18", []int{i}, "%s is told %+v of message %d; %v had sent receipts, and at the end it is %+v", e.Client, *got, p.Seq, tried, *p.Tally)
		}
	})
}

func within(some, all []wire.UserID) bool {
	return !slices.ContainsFunc(some, func(u wire.UserID) bool { return !slices.Contains(all, u) })
}

// receiptSenders returns the users who had started to send a receipt by the end of the given event, or at any time if
// event is -1. Refused attempts are included, because the refusal may be the response to a retry.
func (c *chatIndex) receiptSenders(in wire.ConversationID, seq wire.Seq, event int) (users []wire.UserID) {
	for _, i := range c.calls[history.OpReceipt] {
		e := &c.h.Events[i]
		if e.Chat().Conversation == in && e.Chat().Seq == seq && (event < 0 || e.At <= c.h.Events[event].Until) {
			users = append(users, e.Chat().User)
		}
	}
	slices.Sort(users)
	return slices.Compact(users)
}

// audience returns the sorted recipients of a message as its sender sees them. They include a recipient who has blocked
// the sender.
func (t *transcript) audience(p *history.Post) (users []wire.UserID) {
	for _, turn := range t.Turns {
		if u := turn.User; u != p.From && t.viewAt(u, p.Offset).member && (p.Dropped || messageFor(&p.Message, u)) {
			users = append(users, u)
		}
	}
	slices.Sort(users)
	return slices.Compact(users)
}

// stillFor reports whether u received the message and has not rejoined the conversation since.
func (t *transcript) stillFor(p *history.Post, u wire.UserID) bool {
	return !p.Dropped && slices.Contains(t.audience(p), u) && t.viewAt(u, theEnd).joined < p.Seq
}

func tally(c *chatIndex, t *transcript, p *history.Post) {
	got, audience := p.Tally, t.audience(p)
	others := slices.DeleteFunc(slices.Clone(audience), func(u wire.UserID) bool {
		s := t.viewAt(u, theEnd)
		return !s.member || s.joined >= p.Seq || slices.Contains(got.Readers, u)
	})
	switch tried := c.receiptSenders(t.Conversation, p.Seq, -1); {
	case got.Read != len(got.Readers):
		c.report("A18", nil, "message %d of %s counts %d readers, and lists %v", p.Seq, t.Conversation, got.Read, got.Readers)
	case !within(got.Readers, tried):
		c.report("A18", nil, "message %d of %s lists the readers %v, and only %v sent receipts", p.Seq, t.Conversation, got.Readers, tried)
	case got.Audience != len(audience) || !within(got.Readers, audience) || p.Dropped && got.Read > 0:
		c.report("A18", nil, "message %d of %s was for %v, and has %+v", p.Seq, t.Conversation, audience, *got)
	case !slices.Equal(got.Others, others):
		c.report("A18", nil, "message %d of %s lists %v as those who have not read it, want %v", p.Seq, t.Conversation, got.Others, others)
	}
}

func onOff(on bool) string {
	if on {
		return history.On
	}
	return ""
}

// reactions checks A18 for reactions and pins: the last write wins, and recalling the message clears both.
func reactions(c *chatIndex) {
	for _, t := range c.transcripts {
		users := []wire.UserID{}
		for _, turn := range t.Turns {
			users = append(users, turn.User)
		}
		slices.Sort(users)
		users = slices.Compact(users)
		for i := range t.Posts {
			p := &t.Posts[i]
			if p.Reactions != len(p.Reactors) || p.Recalled && (p.Reactions > 0 || p.Pinned) {
				c.report("A18", nil, "message %d of %s counts %d reactions, and lists %v (recalled: %t)", p.Seq, t.Conversation, p.Reactions, p.Reactors, p.Recalled)
			}
			c.checkLastWrite("A18", setting{key: history.KeyPin, in: t.Conversation, seq: p.Seq}, onOff(p.Pinned), p.Recalled)
			for _, u := range users {
				c.checkLastWrite("A18", setting{key: history.KeyReaction, user: u, in: t.Conversation, seq: p.Seq}, onOff(slices.Contains(p.Reactors, u)), p.Recalled)
			}
		}
	}
}

// swaps checks A18 for compare-and-set: each version is replaced at most once, and a call that failed with a conflict
// has no effect.
func swaps(c *chatIndex) {
	type version struct {
		setting
		n uint64
	}
	winners := map[version]int{}
	for _, i := range c.calls[history.OpSwap] {
		e := &c.h.Events[i]
		call := e.Chat()
		_, p := c.post(call)
		if p == nil {
			continue
		}
		value, now := p.Extension, p.Version
		if call.Key == history.KeyBody {
			value, now = p.Body, uint64(p.Edited)
		}
		if e.Error == wire.CodeConflict.String() && value == call.Value {
			c.report("A18", []int{i}, "%s was told that %q came too late, and message %d has it", e.Client, value, p.Seq)
		}
		if e.Outcome != history.OK && value != call.Value {
			continue
		}
		v := version{setting{key: call.Key, in: call.Conversation, seq: call.Seq}, call.Version}
		if first, taken := winners[v]; taken {
			c.report("A18", validEvents(first, i), "version %d of the %s of message %d was replaced twice", v.n, v.key, p.Seq)
		}
		if winners[v] = i; !p.Recalled && now <= v.n {
			c.report("A18", []int{i}, "version %d of the %s of message %d was replaced, and it has version %d at the end", v.n, v.key, p.Seq, now)
		}
	}
}
