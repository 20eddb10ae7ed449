package history

import (
	"time"

	"github.com/quorate/quorate/wire"
)

// Calls of the chat workload, whose devices are called chatters. These events set State.Chat. They set neither
// Event.User nor Event.Conversation, so the log checkers skip them. The comments list the fields of Chat that are set
// besides User.
const (
	OpPost    Op = "post"    // Conversation, Value (both the text and the client ID); on success Seq
	OpSwap    Op = "swap"    // compare-and-set: Conversation, Seq, Key (KeyBody or KeyExtension), Version (expected), Value
	OpSet     Op = "set"     // Key, Value; also Conversation, Seq and Other if the key needs them
	OpReceipt Op = "receipt" // Conversation, Seq
	OpTally   Op = "tally"   // Conversation, Seq; on success Tally, without Others; Event.Strong marks the final read
	OpHide    Op = "hide"    // Conversation, Seq; hides that message, or clears the whole chat
	OpBrowse  Op = "browse"  // Conversation; on success Event.Page has Limit, Last and the newest sequence numbers
	OpRelate  Op = "relate"  // Other, Key (a Deed constant), OneWay; Pending after a successful DeedAsk
	OpLook    Op = "look"    // on success View, read while there are no writes; Event.Strong marks the final read
	OpPresent Op = "present" // Users (those with a session at the end); User is not set
	OpChatter Op = "chatter" // any other call, named by Key; its response is not checked
)

// The keys of OpSwap and OpSet.
const (
	KeyBody      = "body"      // a message's body
	KeyExtension = "extension" // a message's extension
	KeyReaction  = "reaction"  // a user's reaction to a message: On or empty
	KeyPin       = "pin"       // whether a message is pinned: On or empty
	KeyPinned    = "pinned"    // whether a user has pinned a chat: On or empty
	KeyStar      = "star"      // whether a user has starred a chat: On or empty
	KeyFolder    = "folder"    // whether a chat is in the user's folder: On or empty
	KeyDraft     = "draft"     // a user's draft in a chat
	KeyNotify    = "notify"    // a chat's notification setting: Quiet, Timed, Mentions, Ignored or empty
	KeyArchived  = "archived"  // whether a user has archived a chat: On or empty
	KeyDeleted   = "deleted"   // for OpHide: deletes the chat, which clears KeyPinned, KeyDraft and KeyArchived
	KeyNickname  = "nickname"  // a group member's nickname
	KeyTitle     = "title"     // the custom role of the group member Other
	KeyList      = "list"      // whether Other is in the user's friend list: On or empty
	KeyName      = "name"      // a user's profile name
	KeyAudience  = "audience"  // who may see a user's presence: Friends, Nobody or empty
	KeyStatus    = "status"    // a user's status text
)

// Values for the keys that have a fixed set of values.
const (
	On       = "on"
	Quiet    = "quiet"
	Timed    = "timed" // muted for a few seconds
	Mentions = "mentions"
	Ignored  = "ignored"
	Friends  = "friends"
	Nobody   = "nobody"
)

// The friendship operations of OpRelate. DeedAsk sends a friend request, and DeedPart removes a friend.
const (
	DeedAsk     = "ask"
	DeedAccept  = "accept"
	DeedRefuse  = "refuse"
	DeedPart    = "part"
	DeedBlock   = "block"
	DeedUnblock = "unblock"
)

// Chat holds the request and the response of a call in the chat workload.
type Chat struct {
	User         wire.UserID         `json:"user,omitempty"`
	Conversation wire.ConversationID `json:"conversation,omitempty"`
	Seq          wire.Seq            `json:"seq,omitempty"`
	Key          string              `json:"key,omitempty"`
	Value        string              `json:"value,omitempty"`
	Version      uint64              `json:"version,omitempty"`
	Other        wire.UserID         `json:"other,omitempty"`
	OneWay       bool                `json:"one_way,omitempty"`
	Pending      bool                `json:"pending,omitempty"`
	Users        []wire.UserID       `json:"users,omitempty"`
	Tally        *Tally              `json:"tally,omitempty"`
	View         *View               `json:"view,omitempty"`
}

// Chat returns the event's chat call, or nil if the event is not part of the chat workload.
func (e *Event) Chat() *Chat {
	if e.State == nil {
		return nil
	}
	return e.State.Chat
}

// Tally holds the read receipts of a message.
type Tally struct {
	Read     int           `json:"read"`
	Audience int           `json:"audience"`
	Readers  []wire.UserID `json:"readers,omitempty"`
	Others   []wire.UserID `json:"others,omitempty"` // recipients who are still members and have not read it
}

// View pairs the state that a device received from its watches (Watched, Told) with a fresh read of the same state
// (Read, People).
type View struct {
	Watched     List     `json:"watched"`
	Read        List     `json:"read"`
	Told        []Person `json:"told,omitempty"`
	People      []Person `json:"people,omitempty"`
	FriendsOnly bool     `json:"friends_only,omitempty"` // the device watches only its user's friends

	Stream *MessageStream `json:"stream,omitempty"` // set only in the final read
}

// MessageStream holds what a device has read from its user's message stream, across all its sign-ins.
type MessageStream struct {
	Began    time.Duration `json:"began"`
	Messages []Streamed    `json:"messages,omitempty"`
	Gap      bool          `json:"gap,omitempty"`
}

// Streamed identifies a message in a MessageStream.
type Streamed struct {
	Conversation wire.ConversationID `json:"conversation"`
	Seq          wire.Seq            `json:"seq"`
}

// List is a user's chat list, in order, with its unread totals. Loud excludes muted chats.
type List struct {
	Rows   []Row  `json:"rows,omitempty"`
	Unread uint64 `json:"unread,omitempty"`
	Loud   uint64 `json:"loud,omitempty"`
}

// Row is a chat in a list.
type Row struct {
	Conversation wire.ConversationID `json:"conversation"`
	Active       int64               `json:"active"` // cluster time, in milliseconds
	Drafted      int64               `json:"drafted,omitempty"`
	Shown
	Pinned string `json:"pinned,omitempty"`
	Star   string `json:"star,omitempty"`
	Folder string `json:"folder,omitempty"`
	Draft  string `json:"draft,omitempty"`
}

// Shown is the part of a row that is derived from the conversation.
type Shown struct {
	Name     string   `json:"name,omitempty"` // empty for a direct chat
	Last     wire.Seq `json:"last,omitempty"`
	Text     string   `json:"text,omitempty"` // text of the last message
	Read     wire.Seq `json:"read,omitempty"`
	Unread   uint64   `json:"unread,omitempty"`
	Mentions int      `json:"mentions,omitempty"` // at most MaxMentions
	Notify   string   `json:"notify,omitempty"`
	Archived string   `json:"archived,omitempty"`
}

// MaxMentions is the maximum number of unread mentions in a row.
const MaxMentions = 20

// Person is one user's view of another user.
type Person struct {
	User     wire.UserID `json:"user"`
	Name     string      `json:"name,omitempty"`
	Audience string      `json:"audience,omitempty"` // set only in a user's view of themselves
	Private  bool        `json:"private,omitempty"`
	Online   bool        `json:"online,omitempty"`
	Seen     int64       `json:"seen,omitempty"`
	Status   string      `json:"status,omitempty"`
	Contact  Contact     `json:"contact,omitzero"` // not included in watch updates
}

// Contact is a user's relationship with another user.
type Contact struct {
	Friend   bool   `json:"friend,omitempty"`
	Reverse  bool   `json:"reverse,omitempty"`
	Blocked  bool   `json:"blocked,omitempty"`
	Sent     bool   `json:"sent,omitempty"`
	Received bool   `json:"received,omitempty"`
	Listed   string `json:"listed,omitempty"` // On if the other user is in the friend list of KeyList
}

// Transcript is one replica's final state of a conversation in the chat workload.
type Transcript struct {
	Conversation wire.ConversationID `json:"conversation"`
	Name         string              `json:"name,omitempty"`
	Past         bool                `json:"past,omitempty"`   // new members can read earlier messages; constant during a run
	Counts       bool                `json:"counts,omitempty"` // unread counts are enabled
	Posts        []Post              `json:"posts,omitempty"`  // by sequence number, starting at 1
	Turns        []Turn              `json:"turns,omitempty"`
	Seats        []Seat              `json:"seats,omitempty"`
}

// Post is a message with its receipts, reactions and other metadata.
type Post struct {
	Message
	ClientID  string        `json:"client_id,omitempty"`
	Counted   bool          `json:"counted,omitempty"`
	Unlisted  bool          `json:"unlisted,omitempty"`
	Dropped   bool          `json:"dropped,omitempty"` // silently dropped because the recipient has blocked the sender
	Pinned    bool          `json:"pinned,omitempty"`
	Tally     *Tally        `json:"tally,omitempty"` // nil if the message requests no receipts
	Reactions int           `json:"reactions,omitempty"`
	Reactors  []wire.UserID `json:"reactors,omitempty"`
	Extension string        `json:"extension,omitempty"`
	Version   uint64        `json:"version,omitempty"` // version of Extension
	Redated   int64         `json:"redated,omitempty"` // replaces Time in chat lists after the cluster's clock was rewound
}

// The kinds of log entries that only transcripts have.
const (
	EntryHidden  EntryKind = "hidden"
	EntryCleared EntryKind = "cleared"
)

// Turn is a log entry that changes which messages a user can see: they were added or removed, or they hid or cleared
// messages.
type Turn struct {
	Offset wire.Offset `json:"offset"`
	Kind   EntryKind   `json:"kind"`
	User   wire.UserID `json:"user"`
	Hidden []wire.Seq  `json:"hidden,omitempty"`
}

// Seat holds a member's state that cannot be derived from the log.
type Seat struct {
	User      wire.UserID `json:"user"`
	Joined    int64       `json:"joined"` // cluster time, in milliseconds
	Read      wire.Seq    `json:"read,omitempty"`
	Notify    string      `json:"notify,omitempty"`
	Archived  string      `json:"archived,omitempty"`
	Nickname  string      `json:"nickname,omitempty"`
	Title     string      `json:"title,omitempty"`
	Ignored   wire.Seq    `json:"ignored,omitempty"`   // the last message when the user started or stopped ignoring the chat
	Dismissed bool        `json:"dismissed,omitempty"` // the user has deleted the chat
}
