package push

import (
	"context"

	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Node is what the package needs of its node. Its methods may be called from any goroutine. Those
// without a context read the local replica.
type Node interface {
	baseNode
	// Logins returns the devices and sessions of some users. It may leave out those who have none.
	Logins(ctx context.Context, app wire.AppID, users []wire.UserID) (map[wire.UserID]Logins, error)
	// Current returns a message as it is now, or nil if it is gone, and its conversation's name.
	Current(app wire.AppID, id wire.ConversationID, m *state.Message) (*state.Message, string, error)
	// Followers returns a page of the members who follow a thread.
	Followers(app wire.AppID, id wire.ConversationID, thread wire.MessageID, p state.Paging) (state.MemberPage, error)
	// StillUnread returns, for each user, those of the messages that their devices should show, if the chat is not quiet.
	StillUnread(app wire.AppID, id wire.ConversationID, of map[wire.UserID][]wire.Seq) (map[wire.UserID][]wire.Seq, error)
	// Totals returns the totals of a user's chat list, including the latest changes to one conversation.
	Totals(ctx context.Context, app wire.AppID, user wire.UserID, changed wire.ConversationID) (Totals, error)
	// ProfileName returns the name in a user's profile, if there is one.
	ProfileName(ctx context.Context, app wire.AppID, user wire.UserID) (string, error)
}

// baseNode is what [Node] and [Host] have in common.
type baseNode interface {
	// Millis is the wall time in milliseconds since 1970.
	Millis() int64
	// Objects has the devices and the credentials.
	Objects() data.Store
	// Members returns a page of a conversation's members after one, as the local replica has them.
	Members(app wire.AppID, id wire.ConversationID, after wire.UserID, limit int) (state.MemberPage, error)
	// Allows tells whether the app's word lists let push data pass, which are JSON.
	Allows(ctx context.Context, app wire.AppID, pushData []byte) (bool, error)
	// Leads tells whether this node leads the shard of an object.
	Leads(at data.Place) bool
}

// TrustedClock is a [Node] that can tell when its time is in doubt.
type TrustedClock interface {
	// TrustedMillis is a time that has certainly passed. Old records are deleted by it.
	TrustedMillis() int64
}

// Totals count a user's unread messages.
type Totals struct {
	Unread  int
	Unmuted int // without muted chats
}
