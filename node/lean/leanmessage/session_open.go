package leanmessage

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	mathrand "math/rand/v2"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/leanpb"
)

// wait runs work in a goroutine of its own, and returns when it is done: what
// changes the sessions of a socket is done one after another, and the reading
// goroutine's stack stays small.
func (s *socket) wait(work func(ctx context.Context)) {
	s.steps.Go(func() {
		defer s.mend(func(*leanpb.GenericCommand, error) {})
		ctx, cancel := context.WithTimeout(s.life, s.door.opts.RequestTimeout)
		defer cancel()
		work(ctx)
	})
	s.steps.Wait()
}

// loginLag is how long a session that names no app waits for the login that does. The SDK for Java
// tells its app of a connection before it sends that, so the app may be faster.
const loginLag = time.Second

// open opens a session, or brings one that is open here up to date.
func (s *socket) open(in *leanpb.GenericCommand) {
	if in.GetAppId() == "" && s.tenant.Load() == nil && s.early.CompareAndSwap(nil, in) {
		time.AfterFunc(loginLag, func() {
			if s.early.CompareAndSwap(in, nil) && s.life.Err() == nil {
				s.fatal(in, CodeAppNotAvailable)
			}
		})
		return
	}
	s.wait(func(ctx context.Context) {
		err := s.bind(ctx, in)
		if err == nil {
			err = s.openSession(ctx, in)
		}
		switch {
		case err == nil:
		case errors.Is(err, errNoApp):
			s.fatal(in, CodeAppNotAvailable)
		case errors.Is(err, errOrigin):
			s.fatal(in, CodeInvalidOrigin)
		case errors.Is(err, errRestless):
			s.closeLater("the user comes back too often", restlessPause+time.Duration(mathrand.Int64N(int64(2*restlessPause))))
		case isOut(err) && in.GetSessionMessage().GetR():
			s.closeForRetry(err)
		default:
			s.refuse(in, sessionCodes.failed(err))
		}
	})
}

// closeForRetry ends the socket of a returning client, which then tries again. It would take an error for the end of its session.
func (s *socket) closeForRetry(err error) {
	if busy, ok := errors.AsType[*wire.Error](err); ok && busy.RetryAfter > 0 {
		// The protocol has no retry-after, so the socket is held instead.
		s.closeLater(busy.Text, min(busy.RetryAfter, restlessPause+time.Duration(mathrand.Int64N(int64(restlessPause/2)))))
		return
	}
	s.close(CodeInternalError, "the shard of the user does not answer")
}

// closeLater closes the socket after a pause in which the open has no answer:
// many clients come back at once when a socket that they could open is closed.
func (s *socket) closeLater(reason string, pause time.Duration) {
	if s.signedOff {
		return
	}
	s.signedOff = true
	s.door.host.Go(func(context.Context) {
		_ = clock.Sleep(s.life, pause) // the socket may end before
		s.close(CodeInternalError, reason)
	})
}

// restlessPause is a third of how long a socket is kept open at most on which
// somebody has come back too often.
const restlessPause = 5 * time.Second

// fatal ends a socket that its app will never want. Some clients give up because
// of the error, and some because of the status.
func (s *socket) fatal(in *leanpb.GenericCommand, code int) {
	s.refuse(in, &Error{Code: code})
	s.close(code, Reason(code))
}

// isOut tells an error of what may work a little later.
func isOut(err error) bool {
	e, ok := errors.AsType[*wire.Error](err)
	return ok && e.Code.Retryable() || errors.Is(err, context.DeadlineExceeded) || errors.Is(err, tail.ErrNoRoute)
}

// sessionCodes is what refusals are for opening sessions.
//
//nolint:gochecknoglobals // a lookup table
var sessionCodes = codes{
	kernel.Conflict: CodeSessionConflict, kernel.BannedUser: CodeBlacklisted, kernel.SignedOut: CodeSignatureFailed, kernel.Invalid: CodeInvalidLogin, kernel.Limit: CodeAppQuotaExceeded,
}

const (
	unsaid = -1
	// usualBitmap is what the clients understand that say so only when they open
	// their first session.
	usualBitmap = bitPatch | bitTemporary | bitTransientAck | bitPartialFailure | bitOmitPeer
)

func (s *socket) openSession(ctx context.Context, in *leanpb.GenericCommand) error {
	who, err := s.identify(ctx, in)
	if err != nil {
		return err
	}
	patience := overloadPatience
	if who.reconnect { // the SDKs retry that
		patience = 0
	}
	permit, err := s.door.opts.SignIns.AdmitUser(ctx, s.tenant.Load().ID, who.user, patience)
	if err != nil {
		return err
	}
	defer permit.Release()
	kind := s.door.commands[opOpen].rate
	if who.reconnect {
		kind = rateReturn
	}
	if e := s.tooMany(who.user, kind); e != nil && who.reconnect {
		return errRestless
	} else if e != nil {
		return e
	}
	if c := s.find(who.user); c != nil {
		return c.reopen(ctx, in, who)
	}
	if len(s.sessions()) >= s.door.opts.MaxSessions {
		return errorf(CodeAppQuotaExceeded, "%d sessions are open on this socket", s.door.opts.MaxSessions)
	}
	if err := s.checkSessionLimits(who); err != nil {
		return err
	}
	s.awaitLogout(ctx)
	c, r := s.newClient(in, who)
	if err := c.beginSession(ctx, who, in.GetSessionMessage()); err != nil {
		c.out.answer(s, r.number, nil)
		c.end()
		c.logs.Close()
		return err
	}
	s.add(c)
	c.Late() // a log that fell behind during the sign-in found no session on the socket to catch up
	s.welcome()
	c.checkSigner() // whoever looks for such sessions has not seen this one before
	c.reportToNode()
	c.run(c.resume)
	c.awaitSubscribed(ctx)
	c.answer(r, c.openedReply(), nil)
	c.linkDevice(in.GetSessionMessage())
	return nil
}

// linkDevice has the client's device get what the user is pushed.
func (c *client) linkDevice(m *leanpb.SessionCommand) {
	device := m.GetDeviceToken()
	if device == "" && c.understands(bitBindDevice) {
		device = m.GetDeviceId()
	}
	if device == "" {
		return
	}
	c.change(func(s *session) { s.linked = device })
	c.tasks.Add(1)
	c.run(func(ctx context.Context) {
		defer c.tasks.Done()
		if err := c.host().Link(ctx, Link{App: c.app, User: c.user, Device: device}); err != nil {
			c.door().opts.Logger.Debug("a device gets no pushes of who has signed in there", "app", c.app, "error", err)
		}
	})
}

// newClient makes a session, to which nothing is pushed before the request is
// answered.
func (s *socket) newClient(in *leanpb.GenericCommand, who credentials) (*client, *request) {
	c := s.blankClient(newName(), who.user, who.tag)
	c.state = session{device: who.device, renamed: who.renamed, issued: who.issued, signer: who.signer, through: who.through}
	c.state.say(in.GetSessionMessage(), who)
	return c, &request{number: c.out.begin(c.user, true), in: in}
}

func (s *socket) blankClient(name string, user wire.UserID, tag string) *client {
	c := &client{
		id: s.door.nextID(), name: name, socket: s, app: s.tenant.Load().ID, user: user, tag: tag,
		peer: appendPeer(nil, user), resumption: newResumption(),
	}
	c.life, c.end = context.WithCancel(s.life)
	c.out.requests = &s.requests
	return c
}

// say takes what a client says of itself when it opens.
func (s *session) say(m *leanpb.SessionCommand, who credentials) {
	s.bitmap, s.back = max(0, who.bitmap), who.reconnect
	s.unreadSince, s.patchSince = m.GetLastUnreadNotifTime(), m.GetLastPatchTime()
}

// maxSettle is how long the reply to an open waits for the session's places, and
// maxReturn how long that to who comes back: he asks over HTTP at once what he has
// missed, and not again if a shard does not answer that.
const (
	maxSettle = 3 * time.Second
	maxReturn = 7 * time.Second
)

// awaitSubscribed waits until the session follows what its user is in: whatever is said
// after the reply is pushed then, rather than counted as unread. Where a shard does
// not answer, the reply does not wait for it.
func (c *client) awaitSubscribed(ctx context.Context) {
	timeout := maxSettle
	if c.now().back {
		timeout = maxReturn
	}
	c.resumption.awaitSubscribed(ctx, timeout)
}

// beginSession begins to follow the user's log, takes the tag, and looks whether the
// session may be.
func (c *client) beginSession(ctx context.Context, who credentials, m *leanpb.SessionCommand) error {
	if err := c.countSignIn(ctx, who); err != nil {
		return err
	}
	if err := c.followAndWait(ctx, tail.Request{Log: state.LogKey{App: c.app, User: c.user}, FromEnd: true}); err != nil {
		return err
	}
	if who.tag != "" && who.issued != 0 { // a device that was logged out must not take the tag from another
		if _, err := c.admit(ctx, who); err != nil {
			return err
		}
	}
	if err := takeTag(ctx, c, who); err != nil {
		return err
	}
	// It follows its log already: what happens from here on, it is pushed.
	held, err := c.admit(ctx, who)
	if err != nil {
		return err
	}
	if holder, ok := ask.Holder(held, c.tag); c.tag != "" && (!ok || holder.Session != c.name) {
		return errorf(CodeSessionConflict, "another session has taken the tag")
	}
	devices := held.Logins()
	c.change(func(s *session) { s.validAfter, s.deviceLogin = held.ValidAfter, devices.Login(who.device) })
	return c.recordLogin(ctx, who, devices, m)
}

// followAndWait follows a log, and waits until it does. Only Log, After and FromEnd are
// to be set.
func (c *client) followAndWait(ctx context.Context, r tail.Request) error {
	started := make(chan error, 1)
	r.User, r.Sink, r.Set = c.user, c, &c.logs
	r.Done = func(at tail.Started, err error) {
		if err == nil && r.Log.Conversation == "" {
			c.moves.begin(at.After)
		}
		started <- err
	}
	sub, err := c.host().Follow(r)
	if err != nil {
		return err
	}
	select {
	case err := <-started:
		return err
	case <-ctx.Done():
		c.host().Unfollow(sub)
		return ctx.Err()
	}
}

// reopen answers a client that opens a session which is open here: it is the
// same one, and gets what it says it has missed.
func (c *client) reopen(ctx context.Context, in *leanpb.GenericCommand, who credentials) error {
	if _, err := c.admit(ctx, who); err != nil {
		return err
	}
	r := &request{number: c.out.begin(c.user, true), in: in}
	c.change(func(s *session) {
		if who.bitmap = cmp.Or(in.GetSessionMessage().GetConfigBitmap(), s.bitmap); who.renamed != "" {
			s.renamed = who.renamed
		}
		s.say(in.GetSessionMessage(), who)
	})
	c.answer(r, c.openedReply(), nil)
	c.run(c.resume)
	return nil
}

// openedReply is the reply to who has opened a session.
func (c *client) openedReply() *leanpb.GenericCommand {
	return &leanpb.GenericCommand{
		Cmd: leanpb.CommandType_session.Enum(), Op: leanpb.OpType_opened.Enum(), SessionMessage: tokenOf(c),
	}
}

// newName makes an id: of a session, or of a client that names none.
func newName() string {
	var b [12]byte
	_, _ = rand.Read(b[:]) // it never fails
	return hex.EncodeToString(b[:])
}
