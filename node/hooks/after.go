package hooks

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// patienceAfter is how long a hook has whose answer nobody waits for.
const patienceAfter = 15 * time.Second

// After tells an app's LeanEngine what has happened in conversations. It is a
// [eventsink.Sink]: what the engine was not there for, it is told later.
type After struct{ *Engine }

// After returns it; false: the engine has no hook that wants to know.
func (e *Engine) After() (After, bool) {
	return After{e}, e != nil && slices.ContainsFunc([]string{"_messageSent", "_conversationStarted", "_conversationAdded", "_conversationRemoved"}, e.has)
}

// Name implements [eventsink.Sink].
func (After) Name() string { return "leanengine" }

// Tell implements [eventsink.Sink].
func (a After) Tell(ctx context.Context, _ wire.AppID, id wire.ConversationID, entries []*state.Entry) (int, error) {
	for i, e := range entries {
		hook, told, err := a.about(ctx, id, e)
		if err != nil {
			return i, err
		}
		if hook == "" || !a.has(hook) {
			continue
		}
		if err := a.notify(ctx, hook, told); err != nil {
			return i, err
		}
	}
	return len(entries), nil
}

// notify calls a hook whose answer does not matter: a function that has failed was called.
func (e *Engine) notify(ctx context.Context, hook string, told any) error {
	err := e.take(ctx, lane{hook: hook}, func() error {
		ctx, cancel := context.WithTimeout(ctx, patienceAfter)
		defer cancel()
		var ignored any
		return e.try(ctx, hook, told, &ignored)
	})
	if errors.Is(err, errFunction) {
		return nil
	}
	return err
}

// sent is what _messageSent is told.
type sent struct {
	message

	Online  []wire.UserID `json:"onlinePeers"`
	Offline []wire.UserID `json:"offlinePeers"`
}

// about returns which hook an entry is for, and what it is told; empty: none.
func (a After) about(ctx context.Context, id wire.ConversationID, e *state.Entry) (hook string, told any, err error) {
	if _, thread := state.ServiceOf(id); thread && !e.CompletesMessage() {
		return "", nil, nil // apps know the service alone
	}
	switch e.Kind {
	case state.EntryMessage, state.EntryEdited:
		if !e.CompletesMessage() || !a.has("_messageSent") {
			return "", nil, nil
		}
		told, err := a.sent(ctx, id, e.Message)
		if errors.As(err, new(*kernel.RefusedError)) {
			return "", nil, nil // the conversation is not there any more
		}
		return "_messageSent", told, err
	case state.EntryCreated:
		return "_conversationStarted", conversation{ID: id, By: e.Actor}, nil
	case state.EntryMembersAdded:
		return "_conversationAdded", conversation{ID: id, By: e.Actor, Members: e.Users}, nil
	case state.EntryMembersRemoved:
		return "_conversationRemoved", conversation{ID: id, By: e.Actor, Members: e.Users}, nil
	default:
		return "", nil, nil
	}
}

func (a After) sent(ctx context.Context, id wire.ConversationID, m *state.Message) (*sent, error) {
	to, system, err := a.receivers(ctx, id, m.From)
	if err != nil {
		return nil, err
	}
	if len(m.Targets) > 0 {
		to = m.Targets
	}
	s := &sent{Online: []wire.UserID{}, Offline: []wire.UserID{}}
	online, err := a.host.Online(ctx, a.app.ID, to)
	if err != nil {
		return nil, err
	}
	for _, u := range to {
		if slices.Contains(online, u) {
			s.Online = append(s.Online, u)
		} else {
			s.Offline = append(s.Offline, u)
		}
	}
	if service, ok := state.ServiceOf(id); ok {
		id, system = service, true
	}
	s.message = message{From: m.From, Conversation: id, ID: m.ID, Timestamp: m.Timestamp, System: system, Transient: new(false), Receipt: &m.Receipt}
	s.show(m)
	return s, nil
}
