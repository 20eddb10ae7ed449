package leanmessage

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/leanpb"
)

// roomGrace is how long the user's shard remembers the chat room of a disconnected client. The app may set a shorter
// time for rejoining.
const roomGrace = 30 * time.Minute

// roomLock serializes a session's entering and leaving of chat rooms. A response from the user's shard about their room
// can be stale by the time it arrives. So the lock is held across the query or change and the matching update of the
// subscription.
type roomLock struct {
	mu  sync.Mutex
	sem chan struct{} // guarded by mu; created on first use, because few sessions ever enter a room
}

// acquire waits for the lock, and returns the function that releases it.
func (t *roomLock) acquire(ctx context.Context) (end func(), err error) {
	t.mu.Lock()
	if t.sem == nil {
		t.sem = make(chan struct{}, 1)
	}
	free := t.sem
	t.mu.Unlock()
	select {
	case free <- struct{}{}:
		return func() { <-free }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// enterRoom moves the session into a chat room and out of its previous one. A session is in a room while it subscribes
// to the room's log. The user's shard records the room, so that a client can rejoin it after losing its session.
func (c *client) enterRoom(ctx context.Context, id wire.ConversationID) error {
	end, err := c.room.acquire(ctx)
	if err != nil {
		return err
	}
	defer end()
	r, err := c.host().Change(ctx, c.header(ctx), &state.EnterRoom{
		User: c.user, Conversation: id, Session: c.name, Node: c.host().Place(),
	})
	switch {
	case err != nil:
		return err
	case r.Refusal != kernel.None:
		return messageCodes.refused(r.Refusal, r.Text)
	}
	for _, l := range c.feed.all() {
		if l.preset == state.PresetRoom && l.id != id {
			c.unfollow(l.id)
		}
	}
	c.change(func(s *session) { s.inRoom = true })
	return c.followAll(ctx, []*followed{{id: id, preset: state.PresetRoom, fromEnd: true}})
}

// leaveRoom takes the session out of a chat room.
func (c *client) leaveRoom(ctx context.Context, id wire.ConversationID) error {
	end, err := c.room.acquire(ctx)
	if err != nil {
		return err
	}
	defer end()
	r, err := c.host().Change(ctx, c.header(ctx), &state.LeaveRoom{User: c.user, Conversation: id})
	switch {
	case err != nil:
		return err
	case r.Refusal != kernel.None:
		return messageCodes.refused(r.Refusal, r.Text)
	}
	c.unfollow(id)
	c.change(func(s *session) { s.inRoom = false })
	return nil
}

// rejoinRoom puts a reconnected client back into the chat room that it was in when it was disconnected.
func (c *client) rejoinRoom(ctx context.Context) error {
	if c.snapshot().inRoom {
		return nil
	}
	held, err := loadSessions(ctx, c)
	if err != nil {
		return err
	}
	if held.Room == nil || held.Room.Deadline == 0 && !c.snapshot().back {
		return nil
	}
	over := roomGrace - c.tenant().settings.Time.RoomRejoin
	if held.Room.Deadline != 0 && c.host().Millis() > held.Room.Deadline-over.Milliseconds() {
		return nil
	}
	return c.enterRoom(ctx, held.Room.Conversation)
}

// roomChanged takes the session out of its chat room when another session of the user has left that room or entered a
// different one.
func roomChanged(c *client, _ *tail.Batch, e *state.Entry) []outgoing {
	for _, l := range c.feed.all() {
		if l.preset == state.PresetRoom && (l.id == e.Conversation) == (e.Kind == state.EntryRoomLeft) {
			c.run(c.leaveOldRooms)
			break
		}
	}
	return nil
}

// leaveOldRooms takes the session out of the rooms that its user is no longer in. It retries after errors.
func (c *client) leaveOldRooms(ctx context.Context) { c.retry(ctx, c.unfollowOtherRooms) }

// unfollowOtherRooms unsubscribes from every room except the user's current one. It queries the user's shard for that
// room, because the user may have re-entered it in the meantime.
func (c *client) unfollowOtherRooms(ctx context.Context) error {
	end, err := c.room.acquire(ctx)
	if err != nil {
		return err
	}
	defer end()
	held, err := loadSessions(ctx, c)
	if err != nil {
		return err
	}
	in := false
	for _, l := range c.feed.all() {
		if l.preset != state.PresetRoom {
			continue
		}
		if held.Room != nil && held.Room.Conversation == l.id {
			in = true
			continue
		}
		c.unfollow(l.id)
	}
	if !in && c.snapshot().inRoom {
		c.change(func(s *session) { s.inRoom = false })
	}
	return nil
}

// startRoom creates a chat room and enters it. A room has no stored members, so the command's member list is ignored.
func (c *client) startRoom(ctx context.Context, create *state.CreateConversation) (*leanpb.GenericCommand, error) {
	create.ID, create.Preset, create.Members = c.newConversationID(), state.PresetRoom, nil
	r, err := c.host().Change(ctx, c.header(ctx), create)
	if err != nil {
		return nil, startError(err)
	}
	if r.Refusal == kernel.None {
		if err := c.enterRoom(ctx, create.ID); err != nil {
			return nil, err
		}
		r.Offset = 0 // entering a room writes no membership entry to wait for
	}
	return c.startedReply(ctx, r, &leanpb.ConvCommand{})
}

// changeRoomMembers handles adding and removing members for a chat room, which has no stored members. Users can only
// enter or leave a room themselves.
func (c *client) changeRoomMembers(
	ctx context.Context, change *memberChange, o leanpb.OpType, do func(context.Context, wire.ConversationID) error,
) (*leanpb.GenericCommand, error) {
	kind, err := c.kindOf(ctx, change.id)
	switch {
	case err != nil:
		return nil, err
	case kind.Preset != state.PresetRoom:
		return nil, errorf(CodeConvUpdateFailed, "the members cannot be changed so")
	case !change.self:
		return nil, errorf(CodeNormalConvRequired, "nobody is brought into a chat room or out of it")
	}
	if err := do(ctx, change.id); err != nil {
		return nil, memberCodes.failed(err)
	}
	return convReply(o, &leanpb.ConvCommand{
		Cid: new(string(change.id)), AllowedPids: []string{string(c.user)}, Udate: isoTime(c.host().Millis()),
	}), nil
}

// enterOpenRoom enters a chat room unless the user is banned from it.
func (c *client) enterOpenRoom(ctx context.Context, id wire.ConversationID) error {
	if err := c.checkRoomBan(ctx, id); err != nil {
		return err
	}
	return c.enterRoom(ctx, id)
}

// checkRoomBan fails if a chat room has banned the user, who may then not even query its bans.
func (c *client) checkRoomBan(ctx context.Context, id wire.ConversationID) error {
	_, err := c.host().Ask(ctx, c.app, c.user, string(id), &ask.Request{
		Listed: &ask.Listed{Conversation: id, List: ask.ListBlocked, Of: []wire.UserID{c.user}},
	})
	return err
}
