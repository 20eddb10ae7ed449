package operations

import (
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/node/internal/router/shardclient"
	"github.com/quorate/quorate/node/internal/sessions/admission"
	"github.com/quorate/quorate/node/session"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

const (
	// maxPositions is how many logs one request can subscribe to.
	maxPositions = 100
	// subscriptionBlock is how many subscriptions share one allocation, which is freed when all
	// of them have ended.
	subscriptionBlock = 8
)

// subscribe subscribes the session to logs. It responds once each subscription has been granted or refused.
func subscribe(c *call) {
	s, req, r, op, tails := c.session(), c.req, c.req.GetSubscribe(), c.Op, c.Tails
	if n := len(r.GetPositions()); n == 0 || n > maxPositions {
		c.fail(wire.Errorf(wire.CodeLimit, op, "%d positions, expected 1 to %d", n, maxPositions))
		return
	}
	g := &pendingSubscribe{
		s: s, id: req.GetId(), permit: c.permit, left: len(r.GetPositions()), positions: r.GetPositions(), logs: make([]*pb.SubscribedLog, len(r.GetPositions())),
	}
	g.timer = time.AfterFunc(shardclient.RequestTimeout, func() { g.timeOut(tails) })
	s.Logs.Grow(len(r.GetPositions()))
	var block []tail.Subscription
	for i, p := range r.GetPositions() {
		if i%subscriptionBlock == 0 {
			block = make([]tail.Subscription, min(subscriptionBlock, len(r.GetPositions())-i))
		}
		ref := p.GetLog()
		log := state.LogKey{App: s.Identity.App, Conversation: wire.ConversationID(ref.GetConversation())}
		if ref.GetConversation() == "" && s.Identity.User == "" {
			g.done(i, ref, tail.Started{}, wire.Errorf(wire.CodeInvalid, op, "the app has no log of its own"))
			continue
		}
		if ref.GetConversation() == "" {
			log.User = s.Identity.User
		} else if err := wire.ValidID(ref.GetConversation()); err != nil {
			g.done(i, ref, tail.Started{}, wire.Errorf(wire.CodeInvalid, op, "conversation %v", err))
			continue
		}
		sub, err := tails.Subscribe(tail.Request{
			Log: log, User: s.Identity.User, After: wire.Offset(p.GetAfter()), FromEnd: p.GetFromEnd(), Sink: s, Set: &s.Logs, Into: &block[i%subscriptionBlock],
			Done: func(started tail.Started, err error) { g.done(i, ref, started, subscribeError(op, err)) },
		})
		if err != nil {
			g.done(i, ref, tail.Started{}, subscribeError(op, err))
			continue
		}
		g.setSubscription(i, sub)
	}
}

func unsubscribe(c *call) {
	s := c.session()
	for _, ref := range c.req.GetUnsubscribe().GetLogs() {
		log := state.LogKey{App: s.Identity.App, Conversation: wire.ConversationID(ref.GetConversation())}
		if ref.GetConversation() == "" {
			log.User = s.Identity.User
		}
		if sub := s.Logs.Of(log); sub != nil {
			c.Tails.Unsubscribe(sub)
		}
	}
	c.respond(done())
}

// watch starts, changes or stops the live chat list or the presence subscriptions of a session.
func watch(c *call) {
	s := c.session()
	if err := c.Sessions.Watches().Change(c.Shards.Chat(c.caller), s.ID, s, c.req); err != nil {
		c.fail(err)
		return
	}
	c.respond(done())
}

// subscribeError converts an error of package tail for a client.
func subscribeError(op string, err error) error {
	if err == nil {
		return nil
	}
	if refused, ok := errors.AsType[*kernel.RefusedError](err); ok {
		return protocol.Refused(op, refused.Refusal, refused.Text)
	}
	switch {
	case errors.Is(err, tail.ErrTwice):
		return wire.Errorf(wire.CodeExists, op, "the session follows this log already")
	case errors.Is(err, tail.ErrTooMany):
		return wire.Errorf(wire.CodeLimit, op, "a session may follow %d logs", tail.MaxSubscriptions)
	default:
		return &wire.Error{Code: wire.CodeUnavailable, Op: op, Text: "retry", Err: err}
	}
}

// pendingSubscribe collects the results of one subscribe request.
type pendingSubscribe struct {
	s         *session.Session
	id        uint64
	permit    *admission.Permit
	timer     *time.Timer
	positions []*pb.Position

	mu   sync.Mutex
	logs []*pb.SubscribedLog
	subs []*tail.Subscription
	left int
	sent bool
}

func (g *pendingSubscribe) setSubscription(i int, sub *tail.Subscription) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.subs == nil {
		g.subs = make([]*tail.Subscription, len(g.logs))
	}
	g.subs[i] = sub
}

// done records one result, and responds after the last.
func (g *pendingSubscribe) done(i int, ref *pb.LogRef, started tail.Started, err error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.sent || g.logs[i] != nil {
		return
	}
	g.logs[i] = &pb.SubscribedLog{Log: ref, Last: uint64(started.Last), After: uint64(started.After), ReadSeq: uint64(started.Read)}
	if err != nil {
		g.logs[i].Error = session.EncodeError(err)
	}
	if g.left--; g.left == 0 {
		g.sendLocked()
	}
}

func (g *pendingSubscribe) sendLocked() {
	g.sent = true
	g.timer.Stop()
	g.permit.Release()
	g.s.Answer(&pb.Response{Id: g.id, Result: &pb.Response_Subscribed{Subscribed: &pb.Subscribed{Logs: g.logs}}})
}

// timeOut responds with an error for each log whose shard did not respond in time.
func (g *pendingSubscribe) timeOut(edge *tail.Edge) {
	g.mu.Lock()
	if g.sent {
		g.mu.Unlock()
		return
	}
	var waiting []*tail.Subscription
	for i := range g.logs {
		if g.logs[i] == nil {
			if g.subs != nil && g.subs[i] != nil {
				waiting = append(waiting, g.subs[i])
			}
			g.logs[i] = &pb.SubscribedLog{
				Log:   g.positions[i].GetLog(),
				Error: session.EncodeError(wire.Errorf(wire.CodeUnavailable, "log.subscribe", "the shard does not respond: retry")),
			}
		}
	}
	g.sendLocked()
	g.mu.Unlock()
	// End these subscriptions even if they are granted at this moment, because the response says that they failed.
	for _, sub := range waiting {
		edge.Unsubscribe(sub)
	}
}
