package check

import (
	"slices"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// messageStreams checks A34: across all its sign-ins, a device receives each new message for its user once and in
// order. It receives no other messages.
func messageStreams(c *chatIndex) {
	c.acknowledged(history.OpLook, func(i int, e *history.Event) {
		stream, user := e.Chat().View.Stream, e.Chat().User
		if stream == nil {
			return
		}
		if stream.Gap {
			c.report("A34", []int{i}, "the stream of %s has a gap", e.Client)
		}
		last := map[wire.ConversationID]wire.Seq{}
		for _, m := range stream.Messages {
			t, p := c.post(&history.Chat{Conversation: m.Conversation, Seq: m.Seq})
			if m.Seq <= last[m.Conversation] {
				c.report("A34", []int{i}, "%s gets %+v after message %d", e.Client, m, last[m.Conversation])
			} else if p == nil || !t.viewAt(user, p.Offset).member || !messageFor(&p.Message, user) {
				c.report("A34", []int{i}, "%s gets %+v, which was not sent to them", e.Client, m)
			}
			last[m.Conversation] = m.Seq
		}
		streamIsComplete(c, i, user, stream)
	})
}

func streamIsComplete(c *chatIndex, look int, user wire.UserID, stream *history.MessageStream) {
	c.acknowledged(history.OpPost, func(i int, e *history.Event) {
		t, p := c.post(e.Chat())
		// A retried post returns the original message, which may predate the stream.
		earlier := func(k int) bool {
			return c.h.Events[k].At <= stream.Began && c.h.Events[k].Chat().Value == e.Chat().Value
		}
		if p == nil || slices.ContainsFunc(c.calls[history.OpPost], earlier) {
			return
		}
		s, m := t.viewAt(user, theEnd), history.Streamed{Conversation: t.Conversation, Seq: p.Seq}
		if s.sees(p) && p.Seq > s.joined && !slices.Contains(stream.Messages, m) {
			c.report("A34", []int{i, look}, "the stream of %s lacks %+v", c.h.Events[look].Client, m)
		}
	})
}
