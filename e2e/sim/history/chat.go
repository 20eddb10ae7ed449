package history

import (
	"time"

	"github.com/quorate/quorate/wire"
)

// What chatters call. All have State.Chat, and neither User nor Conversation: the checkers of logs pass them
// over. The comments name the fields of Chat that are set besides User.
const (
	OpPost    Op = "post"    // Conversation, Value: the text and the client's id; with OK Seq
	OpSwap    Op = "swap"    // Conversation, Seq, Key: KeyBody or KeyExtension, Version: what is replaced, Value
	OpSet     Op = "set"     // Key, Value; Conversation, Seq and Other where the key has them
	OpReceipt Op = "receipt" // Conversation, Seq
	OpTally   Op = "tally"   // Conversation, Seq; with OK Tally, without Others; Strong: nothing changes any more
	OpHide    Op = "hide"    // Conversation, Seq: a message that is hidden, or cleared with all others
	OpBrowse  Op = "browse"  // Conversation; with OK Event.Page: Limit, Last, and the sequences of the newest Messages
	OpRelate  Op = "relate"  // Other, Key: a deed, OneWay; with OK of DeedAsk Pending
	OpLook    Op = "look"    // with OK View, while nobody changes anything; Strong: nothing changes any more
	OpPresent Op = "present" // no User; Users: who has a session at the end
	OpChatter Op = "chatter" // Key: another call, whose answer is not judged
)

// The keys of OpSwap and OpSet.
const (
	KeyBody      = "body"      // of a message
	KeyExtension = "extension" // of a message
	KeyReaction  = "reaction"  // of a user to a message: On or empty
	KeyPin       = "pin"       // of a message: On or empty
	KeyPinned    = "pinned"    // of a user's chat: On or empty
	KeyStar      = "star"      // the same
	KeyFolder    = "folder"    // the same
	KeyDraft     = "draft"     // of a user's chat
	KeyNotify    = "notify"    // of a user's chat: Quiet, Timed, Mentions, Ignored or empty
	KeyArchived  = "archived"  // of a user's chat: On or empty
	KeyDeleted   = "deleted"   // of OpHide: the chat is deleted, which empties KeyPinned, KeyDraft and KeyArchived
	KeyNickname  = "nickname"  // of a member of a group
	KeyTitle     = "title"     // of Other, a member of a group
	KeyList      = "list"      // of a user's friend Other: On or empty
	KeyName      = "name"      // of a user
	KeyAudience  = "audience"  // of a user's presence: Friends, Nobody or empty
	KeyStatus    = "status"    // of a user
)

// The values of keys that have few.
const (
	On       = "on"
	Quiet    = "quiet"
	Timed    = "timed" // quiet for a few seconds
	Mentions = "mentions"
	Ignored  = "ignored"
	Friends  = "friends"
	Nobody   = "nobody"
)

// The deeds of OpRelate.
const (
	DeedAsk     = "ask"
	DeedAccept  = "accept"
	DeedRefuse  = "refuse"
	DeedPart    = "part"
	DeedBlock   = "block"
	DeedUnblock = "unblock"
)

// Chat is what a chatter's call asks for, and what it was answered.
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

// Chat returns the chatter's call that an event is; nil: it is none.
func (e *Event) Chat() *Chat {
	if e.State == nil {
		return nil
	}
	return e.State.Chat
}

// Tally is who has read a message.
type Tally struct {
	Read     int           `json:"read"`
	Audience int           `json:"audience"`
	Readers  []wire.UserID `json:"readers,omitempty"`
	Others   []wire.UserID `json:"others,omitempty"` // members in the audience who have not
}

// View is what a device has been told by its watches, beside what it reads anew.
type View struct {
	Watched     List     `json:"watched"`
	Read        List     `json:"read"`
	Told        []Person `json:"told,omitempty"`
	People      []Person `json:"people,omitempty"`
	FriendsOnly bool     `json:"friends_only,omitempty"` // it watches no others

	Stream *MessageStream `json:"stream,omitempty"` // only when nothing changes any more
}

// MessageStream is what a device has read of its user's message stream, over all its sign-ins.
type MessageStream struct {
	Began    time.Duration `json:"began"`
	Messages []Streamed    `json:"messages,omitempty"`
	Gap      bool          `json:"gap,omitempty"`
}

// Streamed is a message in such a stream.
type Streamed struct {
	Conversation wire.ConversationID `json:"conversation"`
	Seq          wire.Seq            `json:"seq"`
}

// List is a user's chats in their order, with the totals.
type List struct {
	Rows   []Row  `json:"rows,omitempty"`
	Unread uint64 `json:"unread,omitempty"`
	Loud   uint64 `json:"loud,omitempty"`
}

// Row is a chat in a list.
type Row struct {
	Conversation wire.ConversationID `json:"conversation"`
	Active       int64               `json:"active"` // milliseconds, of the cluster
	Drafted      int64               `json:"drafted,omitempty"`
	Shown
	Pinned string `json:"pinned,omitempty"`
	Star   string `json:"star,omitempty"`
	Folder string `json:"folder,omitempty"`
	Draft  string `json:"draft,omitempty"`
}

// Shown is the part of a row that follows from the conversation.
type Shown struct {
	Name     string   `json:"name,omitempty"` // of a pair: none
	Last     wire.Seq `json:"last,omitempty"`
	Text     string   `json:"text,omitempty"` // of the last message
	Read     wire.Seq `json:"read,omitempty"`
	Unread   uint64   `json:"unread,omitempty"`
	Mentions int      `json:"mentions,omitempty"` // at most MaxMentions
	Notify   string   `json:"notify,omitempty"`
	Archived string   `json:"archived,omitempty"`
}

// MaxMentions is how many unread mentions a row has.
const MaxMentions = 20

// Person is a user as another one sees them.
type Person struct {
	User     wire.UserID `json:"user"`
	Name     string      `json:"name,omitempty"`
	Audience string      `json:"audience,omitempty"` // only of oneself
	Private  bool        `json:"private,omitempty"`
	Online   bool        `json:"online,omitempty"`
	Seen     int64       `json:"seen,omitempty"`
	Status   string      `json:"status,omitempty"`
	Contact  Contact     `json:"contact,omitzero"` // watches leave it out
}

// Contact is what a user has to do with another.
type Contact struct {
	Friend   bool   `json:"friend,omitempty"`
	Reverse  bool   `json:"reverse,omitempty"`
	Blocked  bool   `json:"blocked,omitempty"`
	Sent     bool   `json:"sent,omitempty"`
	Received bool   `json:"received,omitempty"`
	Listed   string `json:"listed,omitempty"` // On: in the user's list of KeyList
}

// Transcript is a conversation of chatters as one replica has it at the end.
type Transcript struct {
	Conversation wire.ConversationID `json:"conversation"`
	Name         string              `json:"name,omitempty"`
	Past         bool                `json:"past,omitempty"`   // newcomers read what was said before; it never changes in a run
	Counts       bool                `json:"counts,omitempty"` // unread
	Posts        []Post              `json:"posts,omitempty"`  // sequences 1, 2, 3 …
	Turns        []Turn              `json:"turns,omitempty"`
	Seats        []Seat              `json:"seats,omitempty"`
}

// Post is a message with all that lies beside it.
type Post struct {
	Message
	ClientID  string        `json:"client_id,omitempty"`
	Counted   bool          `json:"counted,omitempty"`
	Unlisted  bool          `json:"unlisted,omitempty"`
	Dropped   bool          `json:"dropped,omitempty"` // its sender was blocked, and is not to know
	Pinned    bool          `json:"pinned,omitempty"`
	Tally     *Tally        `json:"tally,omitempty"` // nil: it asks for no receipts
	Reactions int           `json:"reactions,omitempty"`
	Reactors  []wire.UserID `json:"reactors,omitempty"`
	Extension string        `json:"extension,omitempty"`
	Version   uint64        `json:"version,omitempty"` // of the extension
	Redated   int64         `json:"redated,omitempty"` // replaces Time in chat lists, after a rewind
}

// The kinds of log entries that only transcripts have.
const (
	EntryHidden  EntryKind = "hidden"
	EntryCleared EntryKind = "cleared"
)

// Turn is an entry of the log that changes what a user sees: they were added or removed, or have
// hidden or cleared messages.
type Turn struct {
	Offset wire.Offset `json:"offset"`
	Kind   EntryKind   `json:"kind"`
	User   wire.UserID `json:"user"`
	Hidden []wire.Seq  `json:"hidden,omitempty"`
}

// Seat is what a member has that the log does not tell.
type Seat struct {
	User      wire.UserID `json:"user"`
	Joined    int64       `json:"joined"` // milliseconds, of the cluster
	Read      wire.Seq    `json:"read,omitempty"`
	Notify    string      `json:"notify,omitempty"`
	Archived  string      `json:"archived,omitempty"`
	Nickname  string      `json:"nickname,omitempty"`
	Title     string      `json:"title,omitempty"`
	Ignored   wire.Seq    `json:"ignored,omitempty"`   // the last message when they began or ceased to ignore it
	Dismissed bool        `json:"dismissed,omitempty"` // they have deleted the chat
}
