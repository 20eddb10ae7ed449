package moderation

import (
	"context"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/words"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Watch reports stored messages that have words of an app's list. It is told of them as those outside are,
// so nobody waits for it, and it misses none when a node dies.
type Watch struct {
	held

	reports func() Reports
}

// NewWatch returns the watch of an app, which reports nothing until [Watch.Want] is called. Neither function
// is called before [Watch.Tell] is.
func NewWatch(lists func() Lists, reports func() Reports, app wire.AppID) *Watch {
	return &Watch{newHeld(lists, app), reports}
}

// Want says which list is in force from now on.
func (w *Watch) Want(s appsettings.WordSettings) { w.want(appsettings.WordSettings{Report: s.Report}) }

// Name implements [eventsink.Sink].
func (*Watch) Name() string { return "words" }

// Tell implements [eventsink.Sink].
func (w *Watch) Tell(ctx context.Context, app wire.AppID, id wire.ConversationID, entries []*state.Entry) (int, error) {
	list, err := w.list(ctx)
	if err != nil {
		return 0, err
	}
	for i, e := range entries {
		if e.Message == nil || !e.CompletesMessage() && e.Kind != state.EntryEdited {
			continue
		}
		c := check(list, e.Message.ContentType, e.Message.Body, e.Message.Is(state.TraitStreamed))
		if c.Action != words.Report {
			continue
		}
		if _, err := w.reports().Make(ctx, app, &Report{Conversation: id, Words: c.Words}, e.Message); err != nil {
			return i, err
		}
	}
	return len(entries), nil
}
