package leanmessage

import (
	"context"
	"errors"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire/leanpb"
)

// leaveWill leaves the message that is sent when the user is lost. The last one
// that he leaves is it. The user's shard, which keeps it, does not know where he
// may speak, and nobody could tell him once it is sent: so the conversation's is
// asked first, while later wills wait for their turn.
func (c *client) leaveWill(ctx context.Context, m *leanpb.DirectCommand, done func(*leanpb.GenericCommand, error)) {
	before, left := c.will, make(chan struct{})
	c.will = left
	will := &state.SetWill{
		User: c.user, Session: c.name, Node: c.host().Place(), Conversation: storedID(m.GetCid()),
		ID: newMessageID(), Mentions: mentioned(m.GetMentionPids()), MentionAll: m.GetMentionAll(),
	}
	will.Body, will.ContentType = content(m)
	c.run(func(context.Context) {
		defer c.socket.mend(done)
		defer close(left)
		r, err := c.setWill(ctx, before, will)
		if e := messageError(m, r, err); e != nil {
			done(refusedAck(e), nil)
			return
		}
		c.change(func(s *session) { s.hasWill, s.willBody = true, will.Body })
		done(ack(will.ID, r.Timestamp), nil)
	})
}

// setWill leaves a will after the one before, if the user may say it now.
func (c *client) setWill(ctx context.Context, before <-chan struct{}, will *state.SetWill) (kernel.Result, error) {
	if before != nil {
		select {
		case <-before:
		case <-ctx.Done():
			return kernel.Result{}, ctx.Err()
		}
	}
	_, err := c.host().Ask(ctx, c.app, c.user, string(will.Conversation), &ask.Request{Speak: &ask.Speak{Conversation: will.Conversation}})
	if refused, ok := errors.AsType[*kernel.RefusedError](err); ok {
		return kernel.Result{Refusal: refused.Refusal, Text: refused.Text}, nil
	}
	if err != nil {
		return kernel.Result{}, err
	}
	if line := c.host().Gates(c.app); line != nil {
		if err := c.interceptWill(ctx, line, will); err != nil {
			return kernel.Result{}, err
		}
	}
	if ctx.Err() != nil { // a will must not outlive the logout of who left it
		return kernel.Result{}, ctx.Err()
	}
	return c.host().Change(ctx, c.header(ctx), will)
}
