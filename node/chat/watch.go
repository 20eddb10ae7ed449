package chat

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// Pusher is a session.
type Pusher interface {
	// Push queues a frame, or returns false when there is no room and it need not always be taken.
	Push(frame []byte, always bool) bool
}

// Watches are those of a node's sessions. The zero value has none.
type Watches struct {
	mu     sync.Mutex
	steps  *stepLimit
	chats  map[uint64]*chatWatch
	people map[uint64]*peopleWatch
}

// Change does a session's request to watch chats or people.
func (w *Watches) Change(c Client, session uint64, to Pusher, req *pb.Request) error {
	if c.User == "" {
		return protocol.NeedsUser(req.ChatName())
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.chats == nil {
		w.steps, w.chats, w.people = newStepLimit(), map[uint64]*chatWatch{}, map[uint64]*peopleWatch{}
	}
	r := req.GetWatchChats()
	switch had := w.chats[session]; {
	case r == nil:
		if w.people[session] == nil {
			w.people[session] = newPeopleWatch(c, to, w.steps)
		}
		return named(req.ChatName(), w.people[session].change(req.GetWatchPeople()))
	case r.GetStop() && had != nil:
		had.end()
		delete(w.chats, session)
	case !r.GetStop():
		if had == nil {
			w.chats[session] = newChatWatch(c, to, w.steps)
		}
		w.chats[session].restart(limitOf(r.GetLimit(), defaultChats))
	}
	return nil
}

// Listed tells a session's chat watch, if it has one, of chats that the session has read by itself.
func (w *Watches) Listed(session uint64, chats []*pb.Chat) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if one := w.chats[session]; one != nil {
		one.peers.listed(chats)
	}
}

// SettingsChanged updates the watches of apps that have changed who sees presence.
func (w *Watches) SettingsChanged() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, one := range w.people {
		one.checkAudience()
	}
}

// End ends the watches of a session that asks for nothing any more.
func (w *Watches) End(session uint64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if one := w.chats[session]; one != nil {
		one.end()
	}
	if one := w.people[session]; one != nil {
		one.end()
	}
	delete(w.chats, session)
	delete(w.people, session)
}

var errFull = errors.New("chat: the session's queue is full")

func (w *worker) push(e *pb.Events) error {
	frame, err := protocol.EncodeEvents(e)
	if err != nil {
		return err
	}
	w.mu.Lock()
	ended := w.ended
	w.mu.Unlock()
	if !ended && !w.to.Push(frame, false) {
		return errFull
	}
	return nil
}

// tap follows one log for a watch.
type tap struct {
	host  Host
	set   tail.Set
	heard func(b *tail.Batch) // nil: something may have changed; without entries: they are withheld
	read  func(wire.Seq)      // of a conversation: the user's cursors have moved
	ended atomic.Bool
}

// follow connects a new tap to a log. If granted says so then, something may have changed.
func (w *worker) follow(r tail.Request, t *tap, granted func(tail.Started) bool) (*tap, error) {
	t.host = w.Host
	r.User, r.Sink, r.Set = w.User, t, &t.set
	r.Done = func(at tail.Started, err error) {
		if t.ended.Store(err != nil); err != nil || granted(at) {
			t.heard(nil)
		}
	}
	if _, err := w.Host.Follow(r); err != nil {
		return nil, err
	}
	return t, nil
}

func always(tail.Started) bool { return true }

// lives tells whether there is a tap, and it is still told something. That of a conversation ends
// with the membership. That of a pulse never does: it is not refused, and begins at the end.
func (t *tap) lives() bool { return t != nil && !t.ended.Load() }

func (t *tap) close() {
	if t != nil {
		t.set.Close()
	}
}

// Deliver implements tail.Sink.
func (t *tap) Deliver(b *tail.Batch) bool {
	if t.ended.Store(b.Ended); b.Ended || b.Behind {
		b = nil
	}
	t.heard(b)
	return true
}

// DeliverCursor implements tail.Sink.
func (t *tap) DeliverCursor(c tail.Cursor) bool {
	if c.User == t.set.User() && t.read != nil {
		t.read(c.Read)
	}
	return true
}

// MembershipChanged implements tail.MembershipSink.
func (t *tap) MembershipChanged() { t.heard(&tail.Batch{}) }

// DeliverTransient implements tail.Sink.
func (*tap) DeliverTransient(*tail.Transient) {}

// Late implements tail.Sink.
func (t *tap) Late() { t.host.Go(func(context.Context) { t.set.CatchUp() }) }
