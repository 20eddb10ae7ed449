package leanmessage

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/leanpb"
)

// What a client knows as one service conversation is stored in three logs: the
// service's own, the user's thread with it, and the broadcasts of the app. See
// [state.ThreadOf].

// shownKind is the kind of a conversation as clients know it.
func shownKind(p state.Preset) state.Preset {
	if p == state.PresetThread || p == state.PresetBroadcast {
		return state.PresetSystem
	}
	return p
}

// isServicePart tells whether a conversation that the session follows is a part of a
// service.
func (c *client) isServicePart(id wire.ConversationID) bool {
	_, isThread := state.ServiceOf(id)
	return isThread || c.presetOf(id) == state.PresetSystem
}

// knowsService tells whether the session knows that an id is a service's: the user has
// subscribed to it, or has spoken with it.
func (c *client) knowsService(id wire.ConversationID) bool {
	if c.presetOf(id) == state.PresetSystem {
		return true
	}
	thread, ok := state.ThreadOf(id, c.user)
	return ok && c.feed.of(thread) != nil
}

// isService tells whether an id is a service's, and asks if it must.
func (c *client) isService(ctx context.Context, id wire.ConversationID) bool {
	if c.knowsService(id) || c.presetOf(id) != 0 {
		return c.knowsService(id)
	}
	kind, err := c.kindOf(ctx, id)
	return err == nil && kind.Preset == state.PresetSystem
}

// threadOrSelf returns where a message of a conversation is: of a service that the
// session knows, in the user's thread.
func (c *client) threadOrSelf(id wire.ConversationID) wire.ConversationID {
	if thread, ok := state.ThreadOf(id, c.user); ok && c.knowsService(id) {
		return thread
	}
	return id
}

// servicePlaces returns a place in each of the logs of a service, in which the user has
// places; of what is no service, the one.
func (c *client) servicePlaces(p ask.PlaceIn) []ask.PlaceIn {
	all := []ask.PlaceIn{p}
	if thread := c.threadOrSelf(p.Conversation); thread != p.Conversation {
		all = append(all, ask.PlaceIn{Conversation: thread, Message: p.Message, Time: p.Time})
	}
	return all
}

// mayBeForService tells whether a refused message may have been for a service.
func mayBeForService(r kernel.Refusal) bool {
	return r == kernel.NotFound || r == kernel.NotMember || r == kernel.Forbidden
}

// resendToService sends again what was refused, if it was for a service: into the thread,
// which may have to be made. Else done is told what was said before.
func (c *client) resendToService(h kernel.Header, service wire.ConversationID, send *state.SendMessage, refused kernel.Result, done func(kernel.Result, error)) {
	c.run(func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, c.door().opts.RequestTimeout)
		defer cancel()
		if !c.isService(ctx, service) {
			done(refused, nil)
			return
		}
		done(frontend.SendToService(ctx, c.host(), h, service, send))
	})
}

// serviceHistory returns a page of what the user sees of a service.
func (c *client) serviceHistory(ctx context.Context, q *ask.History) (*ask.HistoryPage, error) {
	return frontend.ServiceHistory(ctx, c.host(), c.app, c.user, *q)
}

// readService notes how far the user has read a service, or whatever else it is.
func (c *client) readService(ctx context.Context, p ask.PlaceIn) {
	ctx, cancel := context.WithTimeout(ctx, c.door().opts.RequestTimeout)
	defer cancel()
	if !c.isService(ctx, p.Conversation) {
		c.markRead(ctx, c.resolvePlaces(ctx, []ask.PlaceIn{p}))
		return
	}
	at := ask.Place{Message: p.Message, Time: p.Time}
	if err := frontend.ReadService(ctx, c.host(), kernel.Header{App: c.app, Actor: c.user}, p.Conversation, at); err != nil {
		c.door().opts.Logger.Debug("what was read of a service is not noted", "app", c.app, "error", err)
		return
	}
	c.pushServicesUnread(ctx, []wire.ConversationID{p.Conversation})
}

// pushServicesUnread pushes what is unread of services, of which some ids are parts, and
// returns the other ids.
func (c *client) pushServicesUnread(ctx context.Context, ids []wire.ConversationID) []wire.ConversationID {
	var of, others []wire.ConversationID
	for _, id := range ids {
		service, isThread := state.ServiceOf(id)
		switch {
		case !isThread && !c.knowsService(id):
			others = append(others, id)
			continue
		case !isThread:
			service = id
		}
		if !slices.Contains(of, service) {
			of = append(of, service)
		}
	}
	if len(of) == 0 {
		return others
	}
	for err := c.tryPushServicesUnread(ctx, of); err != nil; err = c.tryPushServicesUnread(ctx, of) {
		c.door().opts.Logger.Debug("a session is not told yet what is unread of services", "app", c.app, "error", err)
		if clock.Sleep(ctx, resumePause) != nil {
			break
		}
	}
	return others
}

func (c *client) tryPushServicesUnread(ctx context.Context, of []wire.ConversationID) error {
	var parts []wire.ConversationID
	for _, service := range of {
		parts = append(parts, service)
		if thread, ok := state.ThreadOf(service, c.user); ok {
			parts = append(parts, thread)
		}
	}
	for try := 1; ; try++ {
		states, err := c.syncConversations(ctx, parts, ask.Sync{Unread: &ask.SyncUnread{}})
		if err != nil {
			return err
		}
		states = slices.DeleteFunc(states, func(s ask.State) bool { return s.Refusal != kernel.None })
		news, err := frontend.OpenBroadcasts(ctx, c.host(), c.app, c.user, c.host().Millis())
		if err != nil {
			return err
		}
		states = append(states, ask.State{Conversation: state.BroadcastLog, Seq: news.Seq})
		if c.pushUnreadIfCurrent(of, states, &news, try == unreadTries) {
			return nil
		}
		if clock.Sleep(ctx, time.Duration(try)*20*time.Millisecond) != nil {
			return ctx.Err()
		}
	}
}

// pushUnreadIfCurrent pushes what is unread, if the session was pushed as many messages as
// the answers know: a client counts itself what it is pushed. The last try pushes
// in any case.
func (c *client) pushUnreadIfCurrent(of []wire.ConversationID, states []ask.State, news *frontend.News, last bool) bool {
	joined := frontend.JoinServices(states, news.Unread)
	tuples := make([]*leanpb.UnreadTuple, len(of))
	for i, service := range of {
		one := &ask.State{Conversation: service, Preset: state.PresetSystem}
		if at := slices.IndexFunc(joined, func(s ask.State) bool { return s.Conversation == service }); at >= 0 {
			one = &joined[at]
		}
		tuples[i] = unreadTuple(one, c.tenant().settings.Limit.UnreadMessages)
	}
	c.feed.turn.Lock()
	defer c.feed.turn.Unlock()
	for i := range states {
		if l := c.feed.of(states[i].Conversation); l != nil && (l.reading || l.seq != states[i].Seq) && !last {
			return false
		}
	}
	c.send([]outgoing{c.unreadPush(tuples...)}, true)
	return true
}

// missedOfServices is what services have said while the user was away.
type missedOfServices struct {
	unread []ask.State // to be told, each of a service
	missed []*ask.State
	follow *followed
	upto   wire.Seq // the last broadcast among them
}

// missedOfServices asks what the user has missed of broadcasts, and joins it to what he has
// missed in the services' own logs and in his threads.
func (c *client) missedOfServices(ctx context.Context, parts []ask.State) (missedOfServices, error) {
	news, err := frontend.OpenBroadcasts(ctx, c.host(), c.app, c.user, c.host().Millis())
	if err != nil {
		return missedOfServices{}, err
	}
	m := missedOfServices{follow: &followed{id: state.BroadcastLog, preset: state.PresetSystem, upto: news.After, seq: news.Seq}}
	if !c.socket.offline {
		m.unread = slices.DeleteFunc(frontend.JoinServices(parts, news.Unread), func(s ask.State) bool { return !s.Told })
		return m, nil
	}
	for _, b := range news.Unread {
		if b.Message.Seq > news.Handed {
			m.missed = append(m.missed, &ask.State{Conversation: b.Service, Preset: state.PresetSystem, Missed: []*state.Message{b.Message}})
			m.upto = b.Message.Seq
		}
	}
	return m, nil
}

// markBroadcastsReplayed notes that broadcasts were replayed.
func (c *client) markBroadcastsReplayed(ctx context.Context, upto wire.Seq) {
	if upto == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, c.door().opts.RequestTimeout)
	defer cancel()
	if err := frontend.MarkBroadcastsDelivered(ctx, c.host(), c.app, c.user, upto); err != nil {
		c.door().opts.Logger.Debug("broadcasts will be replayed again", "app", c.app, "error", err)
	}
}

// shownMessage returns a message of a log as clients are shown it, with the id of
// its conversation; false: it says nothing to them.
func shownMessage(log wire.ConversationID, preset state.Preset, m *state.Message) (*state.Message, string, bool) {
	if log != state.BroadcastLog {
		return m, shownID(log, preset), true
	}
	b, shown, err := state.UnwrapBroadcast(m)
	return shown, string(b.Service), err == nil
}
