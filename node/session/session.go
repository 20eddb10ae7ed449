package session

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/internal/admin/audit"
	"github.com/quorate/quorate/node/internal/sessions/admission"
	"github.com/quorate/quorate/node/internal/sessions/sendqueue"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// Version is the version of the native protocol that this node speaks.
const Version = 1

// ErrRenew is returned by Serve when it is to be called once more, in a fresh
// goroutine: a stack that has grown does not shrink while its goroutine waits in
// a read, and most sessions only wait.
var ErrRenew = errors.New("session: go on in a fresh goroutine")

// Face is what a user's messages show of them, as of one version of their profile.
type Face struct {
	state.Face
	Updated int64
}

// Grant is what a sign-in gave.
type Grant struct {
	Face     *Face
	Identity auth.Identity
	Welcome  *pb.Welcome    // the session fills in its limits
	Audit    *audit.Session // nil for an ordinary user
	// NextEntry is the offset in the user's log of the first change that the sign-in has not seen; 0: unknown.
	NextEntry wire.Offset
}

// Backend is what sessions need of their node. Nothing in it may block but
// SignIn, and Do while it slows down a user for a rate limit or an overload.
type Backend interface {
	// SignIn checks who the client is. The error is a *wire.Error.
	SignIn(ctx context.Context, hello *pb.Hello) (Grant, error)
	// Started is called once, after the welcome is queued and before the first
	// request.
	Started(s *Session)
	// Do starts a request. It calls s.Answer exactly once, now or later, from
	// any goroutine. The request belongs to it.
	Do(s *Session, req *pb.Request)
	// Ended is called once for every session that was started. Clean tells
	// that the client signed out.
	Ended(s *Session, clean bool)
}

// Session is one authenticated device's stay on a node.
type Session struct {
	ID       uint64
	Name     string // names the session in the cluster
	Identity auth.Identity
	Instance [16]byte             // the space of the client's tokens
	Tag      string               // the tag it took when it signed in; empty: none
	Logs     tail.Set             // what it follows
	HasWill  bool                 // it left a will
	InRoom   atomic.Bool          // it is in a chat room
	Face     atomic.Pointer[Face] // nil: the user has no profile
	Holds    Holds                // of commands behind one that a rate limit has refused
	Shed     Holds                // of commands behind one that was refused for overload
	Hooks    HookOrder            // of commands behind one that a hook has refused for now

	Audit     *audit.Session // nil: its requests are not recorded
	NextEntry wire.Offset    // see [Grant]

	Waits admission.WaitBudget // of requests that an overload only delays

	Background atomic.Bool // the user is not looking at the app

	identified atomic.Bool                   // Identity is set; a writer can start earlier, to close the socket
	refreshed  atomic.Pointer[auth.Identity] // nil: the token is that of Identity
	expiry     *time.Timer                   // guarded by q
	pages      chan struct{}                 // one for each page that is made or not written yet; nil before the first
	reading                                  // the reading goroutine's own
	onEnd      func()
	conn       transport.ClientConn
	backend    Backend
	opts       *Options

	q        sendqueue.Queue[[]byte]
	inFlight int32 // requests without an answer; guarded by q
	clean    bool  // the client signed out; guarded by q
}

var (
	_ tail.PieceSink = (*Session)(nil)
	_ tail.TallySink = (*Session)(nil)
)

// reading is what only the reading goroutine knows.
type reading struct {
	started bool      // it is signed in
	grown   bool      // it has done work that makes a stack grow
	fresh   time.Time // when the goroutine began
	unbind  func() bool
}

// New makes the session of a connection. Serve runs it.
func New(id uint64, conn transport.ClientConn, backend Backend, opts *Options) *Session {
	s := &Session{ID: id, conn: conn, backend: backend, opts: opts}
	s.q.Init(queueSocket{s})
	return s
}

// OnEnd has a function called when the session has ended. It is for
// Backend.Started, and for one function.
func (s *Session) OnEnd(f func()) { s.onEnd = f }

// Open tells whether the session has not been closed.
func (s *Session) Open() bool {
	s.q.Lock()
	defer s.q.Unlock()
	_, closed := s.q.ClosedLocked()
	return !closed
}

// Replaced tells whether the session was closed for another one of the user.
func (s *Session) Replaced() bool {
	s.q.Lock()
	defer s.q.Unlock()
	code, closed := s.q.ClosedLocked()
	return closed && transport.CloseCode(code) == transport.CloseReplaced
}

// Serve signs the client in and serves it until the connection ends, the
// session is closed or ctx is done. It closes the connection, unless it returns
// ErrRenew.
func (s *Session) Serve(ctx context.Context) error {
	if !s.started {
		if err := s.start(ctx); err != nil {
			return err
		}
	}
	err := s.read()
	if errors.Is(err, ErrRenew) {
		return err
	}
	s.Close(transport.CodeFor(err), err)
	s.q.Wait()
	s.unbind()
	s.q.Lock()
	clean := s.clean
	s.q.Unlock()
	s.CancelClose()
	s.Logs.Close()
	if s.onEnd != nil {
		s.onEnd()
	}
	s.backend.Ended(s, clean)
	return err
}

// read hands requests to the backend until the connection ends.
func (s *Session) read() error {
	idle := 3 * s.opts.Heartbeat
	for {
		if !s.awaitRoom() {
			return transport.ErrClosed
		}
		now := time.Now()
		if s.grown && s.opts.Renew > 0 && now.Sub(s.fresh) >= s.opts.Renew {
			s.grown, s.fresh = false, now
			return ErrRenew
		}
		if err := s.conn.SetReadDeadline(now.Add(idle)); err != nil {
			return fmt.Errorf("bound the silence: %w", err)
		}
		frame, err := s.conn.ReadFrame()
		if err != nil {
			return err
		}
		if nonce, ok := pingOf(frame); ok {
			s.queue(pongFrame(nonce))
			continue
		}
		s.opts.Scheduler.YieldIfFull(s.Identity.App)
		s.grown = true
		f := &pb.ClientFrame{}
		if err := proto.Unmarshal(frame, f); err != nil {
			return fmt.Errorf("%w: %w", transport.ErrMalformed, err)
		}
		switch body := f.GetBody().(type) {
		case *pb.ClientFrame_Request:
			s.request(body.Request)
		case *pb.ClientFrame_Ping:
			s.queue(encode(&pb.ServerFrame{Body: &pb.ServerFrame_Pong{Pong: &pb.Pong{Nonce: body.Ping.GetNonce()}}}))
		case *pb.ClientFrame_Pong:
		default:
			return fmt.Errorf("%w: a frame this node does not know", transport.ErrMalformed)
		}
	}
}

// SignOut answers a request to close the session, and closes it cleanly.
func (s *Session) SignOut(req *pb.Request) {
	s.Answer(&pb.Response{Id: req.GetId(), Result: &pb.Response_Done{Done: &pb.Done{}}})
	s.signedOut()
}

// Goaway asks the client to move to another node after the given time.
func (s *Session) Goaway(wait time.Duration) { s.GoawayTo(wait, nil) }

// Advertise replaces the nodes that the client has learned from its welcome.
func (s *Session) Advertise(nodes []*pb.NodeInfo) {
	s.queue(encode(&pb.ServerFrame{Body: &pb.ServerFrame_Nodes{Nodes: &pb.NodeList{Nodes: nodes}}}))
}

// GoawayTo is Goaway with the node to try first, which may be nil.
func (s *Session) GoawayTo(wait time.Duration, to *pb.NodeInfo) {
	s.queue(encode(&pb.ServerFrame{Body: &pb.ServerFrame_Goaway{Goaway: &pb.Goaway{WaitMillis: uint32(wait.Milliseconds()), To: to}}}))
}

// signedOut ends the session because the client wished it: its will is not
// sent.
func (s *Session) signedOut() {
	s.q.Lock()
	s.clean = true
	s.q.Unlock()
	s.Close(transport.CloseNormal, nil)
}

// Close ends the session after what is queued has been written. The client is
// told the cause if it is a *wire.Error. Only the first call does anything.
func (s *Session) Close(code transport.CloseCode, cause error) {
	reason := ""
	var last []byte
	if e, ok := errors.AsType[*wire.Error](cause); ok {
		last, reason = encode(&pb.ServerFrame{Body: &pb.ServerFrame_Closing{Closing: EncodeError(e)}}), e.Error()
	}
	s.q.Lock()
	defer s.q.Unlock()
	if last != nil {
		s.q.AddLocked(last, len(last))
	}
	s.q.CloseLocked(int(code), reason)
}

func closeCodeOf(err error) transport.CloseCode {
	e, ok := errors.AsType[*wire.Error](err)
	if !ok {
		return transport.CodeFor(err)
	}
	switch e.Code {
	case wire.CodeUnauthenticated, wire.CodeConflict, wire.CodeForbidden:
		return transport.CloseUnauthenticated
	case wire.CodeInvalid:
		return transport.CloseProtocol
	default:
		return transport.CloseOverloaded
	}
}
