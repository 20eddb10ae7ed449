package leanmessage

import (
	"context"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/leanpb"
)

// checkPause is between two questions about a session that got no answer.
const checkPause = 500 * time.Millisecond

// kicked ends a session that was logged out by its app.
func kicked(c *client, _ *tail.Batch, e *state.Entry) []outgoing {
	now := c.now()
	device := now.device
	if now.isDevice(e.Device) {
		device = e.Device
	}
	switch {
	case !e.EndsLogin(device, now.deviceLogin):
	case c.leaving.Load() && e.EndReason() == wire.EndSignedOut: // its own logout
	case e.Device == "" && e.Until <= now.validAfter: // before the session opened
	default:
		c.run(func(context.Context) { c.expel(endCode(e.EndReason()), e.Reason) })
	}
	return nil
}

// revalidateLater checks in the background that the session is still valid and holds its tag.
func (c *client) revalidateLater() { c.run(c.revalidate) }

// reportToNode tells the node that the session is there and what it holds. If it has ended
// meanwhile, the node may have been told so before: then it is told again.
func (c *client) reportToNode() {
	c.host().Opened(c.session())
	if c.hasEnded() {
		c.host().Closed(c.session(), c.leaving.Load())
	}
}

// hasEnded tells whether finish was called.
func (c *client) hasEnded() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.ended
}

// expel ends a session and tells its client why. The socket stays, for others.
func (c *client) expel(code int, reason string) {
	m := c.pushOf(leanpb.CommandType_session, leanpb.OpType_closed)
	m.SessionMessage = &leanpb.SessionCommand{Code: new(int32(code)), Reason: new(reason)}
	c.out.sendLast(c.socket, pushed(m))
	c.finish(false)
}

// revalidate asks the user's shard whether the session may still be and holds its
// tag, until there is an answer or the session ends.
func (c *client) revalidate(ctx context.Context) {
	for ctx.Err() == nil {
		one, cancel := context.WithTimeout(ctx, c.door().opts.RequestTimeout)
		held, err := heldBy(one, c)
		cancel()
		if err == nil {
			c.applyValidity(ctx, held)
			return
		}
		_ = clock.Sleep(ctx, checkPause) // the loop ends with ctx
	}
}

func (c *client) applyValidity(ctx context.Context, held *state.Sessions) {
	now := c.now()
	if held.ValidAfter > now.validAfter {
		c.expel(CodeKickedByApp, "")
		return
	}
	ended := now.loginEnded(held)
	if ended != wire.NotEnded && ended != wire.EndTagTaken && !c.leaving.Load() {
		c.expel(endCode(ended), "")
		return
	}
	if c.tag == "" {
		return
	}
	holder, ok := ask.Holder(held, c.tag)
	switch {
	case !ok && now.login != 0 && now.taken.number > now.login:
		c.lostTag(now.taken.device) // which is gone by now
	case !ok && ended != wire.NotEnded:
		c.lostTag("")
	case !ok:
		c.retakeTag(ctx, now.device)
	case holder.Session != c.name:
		c.lostTag(holder.Device)
	}
}

// retakeTag takes back a tag that nobody holds, because this node was taken for dead.
func (c *client) retakeTag(ctx context.Context, device string) {
	if c.hasEnded() { // a handover has freed the tag for the next node
		return
	}
	err := takeTag(ctx, c, credentials{tag: c.tag, device: device, reconnect: true})
	switch {
	case c.hasEnded():
		c.reportToNode() // it may have taken the tag after it gave it back
	case err != nil:
		c.expel(CodeSessionConflict, Reason(CodeSessionConflict))
	}
}
