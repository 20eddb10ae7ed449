package operations

import (
	"time"

	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/node/session"
	"github.com/quorate/quorate/wire"
)

const (
	// overloadRetry is the longest that a client is asked to wait, and twice the shortest.
	overloadRetry = 200 * time.Millisecond
	// overloadHold is how long later commands are refused if the refused one is not retried. It must
	// exceed the time that they can wait in the socket of a busy node.
	overloadHold = 10 * time.Second
)

// checkOverload refuses a session's send to an overloaded shard before any work is spent on it, and the
// commands that the client has numbered behind it.
func (c *call) checkOverload() error {
	s, ok := c.to.(*session.Session)
	n := c.req.GetN()
	if !ok || n == 0 {
		return nil
	}
	if !s.Shed.Empty() && s.Shed.Behind(laneOf(c.req), n) > 0 {
		return c.overloaded()
	}
	send := c.req.GetSendMessage()
	if send == nil || send.GetTransient() || c.Overloaded == nil || !s.Shed.HasRoom() {
		return nil
	}
	if id := send.GetConversation(); c.Overloaded(wire.SlotOf(c.caller.App, id)) {
		s.Shed.Hold(id, n, overloadHold)
		return c.overloaded()
	}
	return nil
}

func (c *call) overloaded() error {
	return &wire.Error{Code: wire.CodeUnavailable, Op: c.Op, Text: "the cluster is overloaded: try again", RetryAfter: backoff.Jitter(overloadRetry)}
}
