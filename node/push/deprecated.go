package push

import (
	"context"
	"log/slog"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Host is the released form of [Node]. It knows users but not their devices, and read cursors but
// not messages.
type Host interface {
	baseNode
	// Online returns those of the users who have a session on any node.
	Online(ctx context.Context, app wire.AppID, users []wire.UserID) ([]wire.UserID, error)
	// ReadUpto returns the last message that a member has read, as the local replica has it; 0: not known.
	ReadUpto(app wire.AppID, id wire.ConversationID, user wire.UserID) wire.Seq
	// Unread counts the messages that a user has not read, in all their conversations.
	Unread(ctx context.Context, app wire.AppID, user wire.UserID) (int, error)
}

// New is [NewApp] for a [Host]. Any session silences all of a user's devices, and only reading
// withdraws a notification.
func New(app wire.AppID, host Host, o *Options, logger *slog.Logger) *App {
	return NewApp(app, hostNode{host}, o, logger)
}

// hostNode adapts a [Host] to [Node].
type hostNode struct{ Host }

func (h hostNode) Logins(ctx context.Context, app wire.AppID, users []wire.UserID) (map[wire.UserID]Logins, error) {
	online, err := h.Online(ctx, app, users)
	all := map[wire.UserID]Logins{}
	for _, user := range online {
		all[user] = Logins{Foreground: []string{""}}
	}
	return all, err
}

func (hostNode) Current(_ wire.AppID, _ wire.ConversationID, m *state.Message) (*state.Message, string, error) {
	return m, "", nil
}

func (h hostNode) StillUnread(app wire.AppID, id wire.ConversationID, of map[wire.UserID][]wire.Seq) (map[wire.UserID][]wire.Seq, error) {
	left := map[wire.UserID][]wire.Seq{}
	for user, seqs := range of {
		read := h.ReadUpto(app, id, user)
		for _, seq := range seqs {
			if seq > read {
				left[user] = append(left[user], seq)
			}
		}
	}
	return left, nil
}

func (h hostNode) Totals(ctx context.Context, app wire.AppID, user wire.UserID, _ wire.ConversationID) (Totals, error) {
	count, err := h.Unread(ctx, app, user)
	return Totals{Unread: count, Unmuted: count}, err
}

func (hostNode) ProfileName(context.Context, wire.AppID, wire.UserID) (string, error) { return "", nil }

// Followers returns all members, since a [Host] knows no threads.
func (h hostNode) Followers(app wire.AppID, id wire.ConversationID, _ wire.MessageID, p state.Paging) (state.MemberPage, error) {
	return h.Members(app, id, p.After, p.Limit)
}

func (hostNode) LeanCloudUnread(context.Context, wire.AppID, wire.UserID, int) (int, error) {
	return 0, nil
}

func (hostNode) IsNative(context.Context, wire.AppID, wire.ConversationID) (bool, error) {
	return true, nil
}

func (hostNode) BannedFrom(context.Context, wire.AppID, wire.ConversationID, []wire.UserID) ([]wire.UserID, error) {
	return nil, nil
}
