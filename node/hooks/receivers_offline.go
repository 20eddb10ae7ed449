package hooks

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync/atomic"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	hookAway = "_receiversOffline"

	// After so many calls in a row that ran out of time, pushes go without the hook for a while, in
	// milliseconds. Else each message of a conversation would wait for the time of all before it.
	mostHung, hungRest = 3, 30_000
)

// hanging is what is known of a hook that does not answer in time.
type hanging struct {
	times atomic.Int32 // in a row
	until atomic.Int64 // it is not called before
}

// Waking is what an app wants to be pushed of a message. The zero value changes nothing.
type Waking struct {
	Skip    bool            `json:"skip"`
	Only    *[]wire.UserID  `json:"offlinePeers"` // nil: all who are away
	Content json.RawMessage `json:"pushMessage"`  // push data, in place of all others
	Force   bool            `json:"force"`        // also to those who have muted the conversation
}

// Away asks an app about a message for which some users are away.
type Away func(ctx context.Context, conversation string, m *state.Message, users []wire.UserID) Waking

// Away returns what calls the hook for that; nil: the engine has none.
func (e *Engine) Away() Away {
	if e == nil || !e.has(hookAway) {
		return nil
	}
	return e.away
}

// away changes nothing if the hook fails: the message is stored, so there is nothing to refuse.
func (e *Engine) away(ctx context.Context, conversation string, m *state.Message, users []wire.UserID) Waking {
	told := struct {
		message

		Offline    []wire.UserID `json:"offlinePeers"`
		Mentioned  []wire.UserID `json:"mentionOfflinePeers"`
		MentionAll bool          `json:"mentionAll"`
	}{message{From: m.From, Conversation: wire.ConversationID(conversation), ID: m.ID, Timestamp: m.Timestamp}, users, []wire.UserID{}, m.MentionAll}
	told.show(m)
	for _, u := range m.Mentions {
		if !m.MentionAll && slices.Contains(users, u) {
			told.Mentioned = append(told.Mentioned, u)
		}
	}
	var said Waking
	err := e.take(ctx, lane{hook: hookAway}, func() error {
		if e.host.Millis() < e.hung.until.Load() {
			return context.DeadlineExceeded
		}
		ctx, cancel := context.WithTimeout(ctx, e.settings.Hooks.Patience)
		defer cancel()
		err := e.try(ctx, hookAway, told, &said)
		if !errors.Is(ctx.Err(), context.DeadlineExceeded) {
			e.hung.times.Store(0)
		} else if e.hung.times.Add(1) >= mostHung {
			e.hung.until.Store(e.host.Millis() + hungRest)
		}
		return err
	})
	if err != nil {
		return Waking{}
	}
	return said
}
