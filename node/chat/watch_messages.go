package chat

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

const (
	// A stream sends a burst of events at once, and then one in each interval.
	streamBurst    = 10
	streamInterval = 20 * time.Millisecond
	// maxStreamPositions is how many chats a cursor names before they are moved to the inbox. It can
	// name about three times as many meanwhile, which still fits into a client's frame.
	maxStreamPositions = 128
	// maxPassed is how many inbox entries a stream remembers for updates that are older than its position.
	maxPassed = 4 * maxStreamPositions
	// cursorRefresh is after how many inbox entries without a message the client gets a newer cursor.
	cursorRefresh = 1000
)

// messageStream sends a session the new messages of all its user's chats.
//
// Its position is an entry of the user's inbox, and an offset for each chat in which it is ahead of that.
// Messages come with the updates of small conversations, and from subscriptions to the warm ones. Whenever an
// event does not continue the position, the stream reads the inbox and the logs. For what a complete stream
// adds, see watch_messages_complete.go.
type messageStream struct {
	worker
	number uint32     // the client's
	queue  eventQueue // guarded by the worker's lock

	wantsComplete bool

	// The steps' own.
	feed     *subscription
	epoch    uint64
	next     uint64 // the inbox's entries before this one are covered; 0: the stream has not begun
	sentNext uint64 // as of the last event; 0: the client waits for one
	ahead    map[chatHash]state.LogRange
	passed   []state.LogRange // the last entries before next
	missed   bool             // chats may have grown beyond the inbox without an event that was taken
	followed map[wire.ConversationID]*followedLog
	out      []*pb.Message // covered by the position, and not sent yet
	gap      bool
	complete bool // the client wants it, and the cluster's format level allows it
	deferred map[wire.ConversationID]deferredRead
}

// followedLog is a warm chat.
type followedLog struct {
	sub    *subscription
	upto   wire.Offset // covered
	behind bool        // it has to be read from there

	// As of the last read, in a complete stream.
	member    *state.Member
	hasTopics bool
}

func newMessageStream(c Client, to Pusher, steps *stepLimit, r *pb.WatchMessages) (*messageStream, error) {
	at, ok := c.decodeCursor(streamCursor, r.GetResume())
	if !ok && r.GetResume() != "" {
		return nil, wire.Errorf(wire.CodeInvalid, "", "resume is not a cursor of this user's message stream: pass the last one unchanged, or none to begin now")
	}
	s := &messageStream{
		number: r.GetStream(), epoch: at.epoch, next: at.position, wantsComplete: r.GetComplete(),
		ahead: map[chatHash]state.LogRange{}, followed: map[wire.ConversationID]*followedLog{},
	}
	for _, p := range at.ahead {
		s.ahead[p.chat] = state.LogRange{Upto: wire.Offset(p.number)} // its id is learned when the chat is read
	}
	s.Client, s.to, s.steps, s.step = c, to, steps, s.takeStep
	s.interval, s.burst = streamInterval, streamBurst
	s.leave = func() {
		s.feed.close()
		s.followOnly(nil)
	}
	return s, nil
}

func (s *messageStream) takeStep(ctx context.Context) (err error) {
	if s.feed == nil {
		s.feed, err = s.followList(&s.queue, false)
		return err
	}
	s.mu.Lock()
	open := s.queue.open
	events, missed := s.queue.take()
	s.mu.Unlock()
	if !open { // the grant starts the next step
		return nil
	}
	if s.wantsComplete && !s.complete && s.atLevel(completeLevel) {
		s.complete, missed = true, true
	}
	if s.missed = missed || s.failed; s.missed {
		s.followOnly(nil)
		events = nil
	}
	for _, e := range events {
		s.missed = !s.take(e) || s.missed
	}
	if err := s.read(ctx); err != nil {
		return err
	}
	return s.flush(ctx)
}

// read adds what a step's events have left open.
func (s *messageStream) read(ctx context.Context) error {
	defer func() { s.deferred = nil }()
	if !s.missed && len(s.deferred) > 0 {
		if err := s.query(ctx, s.readDeferred); err != nil {
			return err
		}
	}
	if s.missed || len(s.ahead) > maxStreamPositions {
		return s.query(ctx, s.catchUp)
	}
	return nil
}

// take reports whether an event needs no read.
func (s *messageStream) take(e event) bool {
	switch {
	case e.update != nil:
		return s.takeUpdate(e.update)
	case e.stored != nil:
		return s.takeStored(e.stored)
	default:
		return s.takeBatch(e.batch)
	}
}

func (s *messageStream) takeUpdate(u *tail.ChatUpdate) bool {
	id := u.Preview.Conversation
	if u.Stored.Row.Joined != u.Preview.Joined {
		return true // the feed reports the membership
	}
	at, isAhead := s.ahead[hashChat(id)]
	if isAhead && at.Upto < u.Start {
		return false // the position is of an earlier membership, whose end the inbox has yet to report
	}
	if !isAhead {
		var known bool
		if at.Upto, known = s.coveredByInbox(id, &u.Stored); !known {
			return false
		}
	}
	if u.Stored.Inbox == s.next {
		s.passed = nil // later updates are hardly ever older
	}
	r, covered := state.LogRange{Conversation: id, After: u.After, Upto: u.Preview.Offset}, max(at.Upto, u.Start)
	if _, waits := s.deferred[id]; waits || s.complete && !isPlain(u) {
		return s.deferRead(r, covered, u.Preview.Joined)
	}
	p := &u.Preview // it has all of the member's choices of notifications
	member := state.Member{User: s.User, Quiet: p.Quiet, More: &state.MemberMore{Ignores: p.Ignored, Muting: p.Muting, Archived: p.Archived}}
	return s.continues(r, covered, u.Messages, reader{&member, p.Read})
}

// coveredByInbox returns how far the entries before the position cover a chat, given its row at an earlier or the same time.
func (s *messageStream) coveredByInbox(id wire.ConversationID, stored *state.StoredChat) (upto wire.Offset, known bool) {
	if stored.Version.Epoch != s.epoch || stored.Inbox > s.next || s.next-stored.Inbox > uint64(len(s.passed)) {
		return 0, false
	}
	upto = stored.Row.Offset
	for _, entry := range s.passed[uint64(len(s.passed))-(s.next-stored.Inbox):] {
		if entry.Conversation != id {
			continue
		}
		if entry.Upto == 0 { // the membership has ended since
			return 0, false
		}
		upto = max(upto, entry.Upto)
	}
	return upto, true
}

func (s *messageStream) takeStored(e *state.Entry) bool {
	c, f := e.List, s.followed[e.Conversation]
	if f != nil && s.complete {
		f.behind = true // the member's settings may be others
	}
	switch {
	case c == nil, c.Cold == 0, f != nil: // the warm chats may be others
		return false
	case c.Inbox <= s.next:
		return true
	case c.Inbox > s.next+1, !c.Added, s.ahead[hashChat(e.Conversation)].Upto < c.Offset && !mutant.On(mutant.InboxEntrySkipped): // a planted bug, see package mutant
		return false
	}
	s.pass(state.LogRange{Conversation: e.Conversation, Upto: c.Offset})
	return true
}

func (s *messageStream) takeBatch(b *tail.Batch) bool {
	id := b.Log.Conversation
	f := s.followed[id]
	if f == nil {
		return true
	}
	if s.complete && !b.Behind && f.needsRead(b) {
		f.behind = true
		return s.deferRead(state.LogRange{Conversation: id, Upto: logEnd}, f.upto, f.member.JoinedOffset)
	}
	var messages []*state.Message
	for _, e := range b.Entries {
		if e.IsNewMessage() {
			messages = append(messages, e.Message)
		}
	}
	if !b.Behind && s.continues(state.LogRange{Conversation: id, After: b.After, Upto: b.Upto}, f.upto, messages, reader{member: f.member}) {
		return true
	}
	if f.behind = true; !f.sub.isOpen() {
		delete(s.followed, id)
	}
	return false
}

// continues adds the messages of a range to a chat that is covered up to an offset, unless some lie between.
func (s *messageStream) continues(r state.LogRange, covered wire.Offset, messages []*state.Message, to reader) bool {
	if covered >= r.Upto {
		return true
	}
	if covered < r.After || s.isCursorFull() {
		return false
	}
	for _, m := range messages {
		if m.Offset > covered && (!s.complete || !m.Is(state.TraitStreamed)) {
			s.add(r.Conversation, m, s.complete && to.isNotified(m))
		}
	}
	s.cover(r.Conversation, r.Upto)
	return true
}

func (s *messageStream) isCursorFull() bool {
	return len(s.ahead)+len(s.deferred) > 2*maxStreamPositions
}

// add queues a message. The position must cover it before the next flush.
func (s *messageStream) add(id wire.ConversationID, m *state.Message, notify bool) {
	shown := protocol.Message(m)
	shown.Conversation, shown.Notify = string(id), notify
	s.out = append(s.out, shown)
}

// cover moves a chat's position to an offset.
func (s *messageStream) cover(id wire.ConversationID, upto wire.Offset) {
	s.ahead[hashChat(id)] = state.LogRange{Conversation: id, Upto: upto}
	if f := s.followed[id]; f != nil {
		f.upto = max(f.upto, upto)
	}
}

// pass moves the position over the inbox's next entry, whose messages were added.
func (s *messageStream) pass(entry state.LogRange) {
	if chat := hashChat(entry.Conversation); entry.Upto == 0 || s.ahead[chat].Upto <= entry.Upto {
		delete(s.ahead, chat)
	}
	s.next++
	s.passed = append(s.passed[max(len(s.passed)+1-maxPassed, 0):], entry)
}

// flush sends what was added, and waits while the session's queue is full.
func (s *messageStream) flush(ctx context.Context) error {
	if len(s.out) == 0 && s.sentNext != 0 && s.next < s.sentNext+cursorRefresh {
		return nil
	}
	at := cursor{epoch: s.epoch, position: s.next}
	for chat, r := range s.ahead {
		at.ahead = append(at.ahead, chatPosition{chat, uint64(r.Upto)})
	}
	e := &pb.Events{Messages: &pb.NewMessages{Messages: s.out, Cursor: s.encodeCursor(streamCursor, at), Gap: s.gap, Stream: s.number, Complete: s.complete}}
	err := s.push(e)
	for try := 0; errors.Is(err, errFull); try++ {
		if err = clock.Sleep(ctx, backoff.Policy{First: streamInterval, Max: retryAfter}.Delay(try)); err == nil {
			err = s.push(e)
		}
	}
	if err == nil {
		s.out, s.gap, s.sentNext = nil, false, s.next
	}
	return err
}

// follow subscribes to a warm chat that is covered up to the end of a page.
func (s *messageStream) follow(p *state.MessagePage) error {
	id, upto := p.Conversation, p.Upto
	if f := s.followed[id]; f != nil {
		f.caughtUp(p)
		return nil
	}
	log := state.LogKey{App: s.App, Conversation: id}
	sub, err := s.subscribe(tail.Request{Log: log, After: upto}, &subscription{onBatch: func(b *tail.Batch) {
		if b == nil {
			b = &tail.Batch{Log: log, Behind: true}
		} else if b.Upto == 0 { // entries were withheld
			b = &tail.Batch{Log: log}
		}
		size := 0
		for _, e := range b.Entries {
			size += e.FrameSize()
		}
		s.notify(func() { s.queue.add(event{batch: b}, size) })
	}}, func(tail.Started) bool { return false })
	if err == nil {
		s.followed[id] = &followedLog{sub: sub}
		s.followed[id].caughtUp(p)
	}
	return err
}

func (f *followedLog) caughtUp(p *state.MessagePage) {
	f.upto, f.behind, f.member, f.hasTopics = max(f.upto, p.Upto), false, p.Member, p.HasTopics
}

// followOnly ends the subscriptions of all other chats.
func (s *messageStream) followOnly(warm []state.ChatRow) {
	keep := make(map[wire.ConversationID]bool, len(warm))
	for i := range warm {
		keep[warm[i].Conversation] = true
	}
	for id, f := range s.followed {
		if !keep[id] {
			f.sub.close()
			delete(s.followed, id)
		}
	}
}
