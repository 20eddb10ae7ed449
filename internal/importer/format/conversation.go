package format

import (
	"encoding/json"

	"github.com/quorate/quorate/wire"
)

// The kinds of conversation that the importer and the readers treat specially.
const (
	KindDirect = "direct"
	KindGroup  = "group"
	KindTopic  = "topic"
)

// Conversation is a conversation of any kind. Without a preset or a policy, only its members can read it, and nobody
// can join by themselves.
type Conversation struct {
	ID wire.ConversationID `json:"id" history:"key"` // The conversation's id.
	// What kind of conversation it is. The default is `group`.
	Kind              string              `json:"kind,omitempty" history:"enum=direct|group|topic"`
	Users             []wire.UserID       `json:"users,omitempty"`              // The two users of a direct chat. They need no `member` records.
	Community         wire.ConversationID `json:"community,omitempty"`          // The community of a topic.
	Preset            string              `json:"preset,omitempty"`             // The preset that its policy starts from.
	Policy            json.RawMessage     `json:"policy,omitempty"`             // Overrides parts of the preset, as in `create_conversation`.
	Name              string              `json:"name,omitempty"`               // The display name.
	Creator           wire.UserID         `json:"creator,omitempty"`            // Who created it.
	Created           Time                `json:"created,omitempty"`            // When it was created.
	Updated           Time                `json:"updated,omitempty"`            // When its name, properties or policy last changed.
	Properties        Properties          `json:"properties,omitempty"`         // Your own data, which members can read.
	PrivateProperties Properties          `json:"private_properties,omitempty"` // Your own data, which only the back end can read.
	Muted             bool                `json:"muted,omitempty"`              // Only the owner and managers may speak.
	Deletion
}

// Root implements [Record].
func (c *Conversation) Root() Root { return Root{Conversation: c.ID} }

// Member is a user's membership of a conversation.
type Member struct {
	InConversation
	User       wire.UserID `json:"user" history:"key"`                                 // The member's id.
	Role       string      `json:"role,omitempty" history:"enum=member|manager|owner"` // The member's rank. The default is `member`.
	Title      string      `json:"title,omitempty"`                                    // The name of one of the policy's roles.
	Nickname   string      `json:"nickname,omitempty"`                                 // The member's name in this conversation.
	Joined     Time        `json:"joined,omitempty"`                                   // When the user joined.
	Muted      bool        `json:"muted,omitempty"`                                    // The member may not speak.
	MutedUntil Time        `json:"muted_until,omitempty"`                              // When the mute ends. Without it, the mute lasts until it is lifted.
	Properties Properties  `json:"properties,omitempty"`                               // Your own data about the member.
	Deletion
}

// Ban keeps a user out of a conversation.
type Ban struct {
	InConversation
	User   wire.UserID `json:"user" history:"key"` // The id of the banned user.
	Until  Time        `json:"until,omitempty"`    // When the ban ends. Without it, the ban lasts until it is lifted.
	Reason string      `json:"reason,omitempty"`   // A note for moderators.
	Deletion
}

// Read is how far a member has read. A member without this record has read every imported message.
type Read struct {
	InConversation
	User    wire.UserID    `json:"user" history:"key"`                // The member's id.
	Thread  wire.MessageID `json:"thread,omitempty" history:"optkey"` // The root of a thread, if the position is in that thread.
	Message wire.MessageID `json:"message,omitempty"`                 // The last message that the member has read.
	Time    Time           `json:"time,omitempty"`                    // Instead of `message`: the member has read what was sent until then.
	Deletion
}
