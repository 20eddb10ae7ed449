package operations

import (
	"errors"
	"time"

	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/node/internal/admin/audit"
	"github.com/quorate/quorate/node/internal/sessions/admission"
	"github.com/quorate/quorate/node/session"
	"github.com/quorate/quorate/wire"
)

const (
	// heldRetry is the longest retry delay for a command that follows a refused one. Jitter shortens it by up to half.
	heldRetry = 200 * time.Millisecond
	// overloadHold is how long after its retry time a refused command still holds back later commands. It must exceed
	// the time that they can wait in the socket of a busy node.
	overloadHold = 10 * time.Second
	// backEndTimeout is how long a call of the server API waits for admission before it gets 429.
	backEndTimeout = 5 * time.Second
)

// checkOverload takes the request's permit from the node's admission controller, before any work is spent on it.
func (c *call) checkOverload() (err error) {
	if c.caller.Operator {
		return nil
	}
	r := admission.Request{App: c.caller.App, User: c.caller.User, Class: c.admissionClass()}
	if r.Class == admission.Messages {
		r.Conversation = c.req.GetSendMessage().GetConversation()
	}
	s, ok := c.to.(*session.Session)
	if !ok {
		r.Patience = backEndTimeout
		c.permit, err = c.Admission.Admit(c.Context, r)
		return protocol.WithOp(c.Op, err)
	}
	// Marks that join a batch cost little, and must not make the session's next message wait.
	mark := c.req.GetMoveCursor()
	if mark.GetLazy() || c.req.GetMarkDelivered() != nil {
		return nil
	}
	if c.merged = mark != nil && c.Admission.Overloaded(); c.merged {
		return nil
	}
	if s.Holds.Empty() && s.Shed.Empty() {
		return c.admitInOrder(s, r)
	}
	began := time.Now()
	defer func() { s.ExtendHolds(time.Since(began)) }()
	return c.admitInOrder(s, r)
}

// admitInOrder admits a session's request. If it refuses a command, it also refuses the commands that the client has
// numbered after it, until the client retries.
func (c *call) admitInOrder(s *session.Session, r admission.Request) (err error) {
	n := c.req.GetN()
	if n > 0 && !s.Shed.Empty() && s.Shed.Behind(laneOf(c.req), n) > 0 {
		return &wire.Error{Code: wire.CodeUnavailable, Op: c.Op, Text: admission.RefusalText, RetryAfter: backoff.Jitter(heldRetry)}
	}
	if !c.mayBeRefused() || n > 0 && !s.Shed.HasRoom() {
		r.Patience = admission.MaxWait
		c.permit, _ = s.Waits.Admit(c.Context, c.Admission, r)
		return nil
	}
	c.permit, err = c.Admission.Admit(c.Context, r)
	if refusal, refused := errors.AsType[*wire.Error](err); refused && n > 0 {
		s.Shed.Hold(laneOf(c.req), n, refusal.RetryAfter+overloadHold)
	}
	return protocol.WithOp(c.Op, err)
}

// mayBeRefused is false for the kinds of requests that released clients do not always retry. They are only delayed.
func (c *call) mayBeRefused() bool {
	return c.op.Rate != Housekeeping && !c.op.SessionOnly && !c.req.GetSendMessage().GetTransient()
}

func (c *call) admissionClass() admission.Class {
	switch rate := c.op.Rate; {
	case c.req.GetSendMessage().GetTransient():
		return admission.Signals
	case rate == Searches:
		return admission.Bulk
	case rate == Reads, rate == Housekeeping && c.op.Effect == audit.ReadsMessages:
		return admission.Reads
	case rate == Housekeeping && c.req.GetAppendMessage() == nil:
		return admission.Signals
	default:
		return admission.Messages
	}
}
