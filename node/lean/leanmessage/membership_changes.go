package leanmessage

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// maxMoves is how many of a user's comings and goings may wait to be followed.
	// A session that falls behind further is closed: it begins anew.
	maxMoves = 4096
	// moveLag is how long the answer to a move waits for the user's log, which mostly
	// tells it some milliseconds later, and on a busy machine some hundred.
	moveLag = time.Second
	// maxRecent is how many conversations are remembered as just come into, and of
	// how many it is remembered how the user came or went.
	maxRecent = 64
)

// moves follows a user into conversations and out of them, as his log tells it: for
// each conversation one move after another.
type moves struct {
	mu      sync.Mutex
	waiting map[wire.ConversationID][]*state.Entry // of those that are being followed, guarded by mu
	count   int                                    // of waiting, guarded by mu
	since   *wire.Offset                           // of the user's log: what comes later is told here; guarded by mu

	recent  []wire.ConversationID         // just come into, guarded by mu
	own     []ownMove                     // that the client has the answer of: the last one of each conversation, guarded by mu
	told    []ownMove                     // that the user's log has told: the same, guarded by mu
	news    chan struct{}                 // not nil: closed when it tells the next one; guarded by mu
	expires map[wire.ConversationID]int64 // of temporary conversations, in milliseconds; guarded by mu
}

// ownMove is a coming or going of the user that he has brought about himself.
type ownMove struct {
	id     wire.ConversationID
	offset wire.Offset // in the conversation's log
	in     bool        // he has come
}

// begin says from where on in the user's log the moves are told.
func (m *moves) begin(at wire.Offset) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.since == nil {
		m.since = &at
	}
}

// tells says whether an entry of the user's log is told here: then it is not for
// who brings the session up to date.
func (m *moves) tells(entry wire.Offset) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.since != nil && entry > *m.since
}

// came remembers that the client has come into a conversation, by its own command.
func (m *moves) came(id wire.ConversationID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if slices.Contains(m.recent, id) {
		return
	}
	m.recent = append(m.recent, id)
	if len(m.recent) > maxRecent {
		m.recent = m.recent[1:]
	}
}

func (m *moves) recently() []wire.ConversationID {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.recent)
}

// answer remembers a move that the client is about to have the answer of.
func (m *moves) answer(one ownMove) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.own = lastMove(m.own, one)
}

// tell remembers a move that the user's log has told.
func (m *moves) tell(one ownMove) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.told = lastMove(m.told, one)
	if m.news != nil {
		close(m.news)
		m.news = nil
	}
}

// lastMove puts a move into a list that has the last one of each conversation.
func lastMove(all []ownMove, one ownMove) []ownMove {
	all = append(slices.DeleteFunc(all, func(o ownMove) bool { return o.id == one.id }), one)
	return all[max(0, len(all)-maxRecent):]
}

// await waits until the user's log has told a move, but not for long.
func (m *moves) await(ctx context.Context, one ownMove) {
	ctx, cancel := context.WithTimeout(ctx, moveLag)
	defer cancel()
	for ctx.Err() == nil {
		m.mu.Lock()
		if slices.ContainsFunc(m.told, func(o ownMove) bool { return o.id == one.id && o.offset >= one.offset }) {
			m.mu.Unlock()
			return
		}
		if m.news == nil {
			m.news = make(chan struct{})
		}
		news := m.news
		m.mu.Unlock()
		select {
		case <-news:
		case <-ctx.Done():
		}
	}
}

// undone tells whether the client has the answer of a later move, the other way.
func (m *moves) undone(one ownMove) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.ContainsFunc(m.own, func(o ownMove) bool { return o.id == one.id && o.offset > one.offset && o.in != one.in })
}

// end is when a temporary conversation ends, in milliseconds; 0: it is not known.
func (m *moves) end(id wire.ConversationID) int64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.expires[id]
}

func (m *moves) setEnd(id wire.ConversationID, millis int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.expires == nil {
		m.expires = map[wire.ConversationID]int64{}
	}
	if millis == 0 {
		delete(m.expires, id)
	} else {
		m.expires[id] = millis
	}
}

// take queues a move, and tells whether nobody is following those of its
// conversation. It is false when there are too many.
func (m *moves) take(e *state.Entry) (start, ok bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.count >= maxMoves {
		return false, false
	}
	if m.waiting == nil {
		m.waiting = map[wire.ConversationID][]*state.Entry{}
	}
	before, busy := m.waiting[e.Conversation]
	m.waiting[e.Conversation] = append(before, e)
	m.count++
	return !busy, true
}

// next returns the next move of a conversation; nil: there is none any more.
func (m *moves) next(id wire.ConversationID) *state.Entry {
	m.mu.Lock()
	defer m.mu.Unlock()
	waiting := m.waiting[id]
	if len(waiting) == 0 {
		delete(m.waiting, id)
		return nil
	}
	m.waiting[id] = waiting[1:]
	m.count--
	return waiting[0]
}

// queueMove notes that the user's log says that he came or went. It is called with a
// lock of the edge held.
func (c *client) queueMove(e *state.Entry) {
	start, ok := c.moves.take(e)
	switch {
	case !ok:
		c.socket.close(statusSlow, "")
	case start:
		c.run(func(ctx context.Context) {
			for e := c.moves.next(e.Conversation); e != nil; e = c.moves.next(e.Conversation) {
				if ctx.Err() == nil {
					c.applyMove(ctx, e)
				}
			}
		})
	}
}

// applyMove follows the user into a conversation or out of it, and pushes that to the
// session. What others are told begins where he came.
func (c *client) applyMove(ctx context.Context, e *state.Entry) {
	l := &followed{id: e.Conversation, preset: c.presetOf(e.Conversation), upto: max(e.ConversationOffset, 1) - 1}
	if e.Kind == state.EntryLeft {
		c.awaitRemoval(ctx, e)
		c.unfollow(e.Conversation)
	}
	if l.preset == 0 && !c.retry(ctx, func(ctx context.Context) error { return c.loadPreset(ctx, l) }) {
		return
	}
	one := ownMove{id: e.Conversation, offset: e.ConversationOffset, in: e.Kind == state.EntryJoined}
	if l.preset == 0 || l.preset == state.PresetTemporary && !c.understands(bitTemporary) {
		c.moves.tell(one)
		return // it is gone again, or the client would not understand it
	}
	c.pushMissedBlock(ctx, e)
	for _, event := range leandoc.OfUser(l.preset, e) {
		push := c.eventPush(&event, l.preset)
		c.orderMovePush(&push, one, e.Actor)
		c.send([]outgoing{push}, true)
	}
	c.moves.tell(one)
	if e.Kind != state.EntryJoined {
		c.moves.setEnd(e.Conversation, 0)
		return
	}
	c.retry(ctx, func(ctx context.Context) error { return c.followAll(ctx, []*followed{l}) })
}

// retry does something again until it is done, or can never be. It returns false
// if the session has ended before.
func (c *client) retry(ctx context.Context, do func(context.Context) error) bool {
	for ctx.Err() == nil {
		one, cancel := context.WithTimeout(ctx, c.door().opts.RequestTimeout)
		err := do(one)
		cancel()
		if err == nil || errors.Is(err, tail.ErrTooMany) {
			return true
		}
		c.door().opts.Logger.Debug("a user is not followed yet", "app", c.app, "error", err)
		if clock.Sleep(ctx, resumePause) != nil {
			return false
		}
	}
	return false
}

// loadPreset asks what a conversation is, that is to be followed. Nothing is learned of
// one that is gone.
func (c *client) loadPreset(ctx context.Context, l *followed) error {
	kind, err := c.kindOf(ctx, l.id)
	if e, ok := errors.AsType[*Error](err); ok && e.Code == CodeConvNotFound {
		return nil
	}
	if err != nil {
		return err
	}
	l.preset = kind.Preset
	c.moves.setEnd(l.id, kind.Expires)
	return nil
}

// awaitOwnMove is called before a client gets the answer to a command that may have
// brought him into a conversation, or out of it. If it has, the push of that is to come
// with the answer: when it comes later, the client may have gone on, and takes it for
// what somebody else has done since.
func (c *client) awaitOwnMove(ctx context.Context, one ownMove, r *kernel.Result) {
	if one.offset == 0 {
		return
	}
	if !r.Existed && !slices.ContainsFunc(r.Users, func(u kernel.UserResult) bool { return u.User == c.user }) {
		c.moves.await(ctx, one)
	}
	c.moves.answer(one)
}

// orderMovePush gives the push of a move its place among the answers: after that of the
// request which may have caused it, and nowhere after that of a later move, which it
// would undo. By is who has brought the user in or out: only what he did himself has
// he been told by an answer.
func (c *client) orderMovePush(push *outgoing, one ownMove, by wire.UserID) {
	push.cause = c.socket.requests.mover(by, one.id)
	if by == c.user {
		push.stale = func() bool { return c.moves.undone(one) }
	}
}
