package format

import "github.com/quorate/quorate/wire"

// Message is a message in its latest state.
type Message struct {
	InConversation
	ID   wire.MessageID `json:"id" history:"key"`        // The message's id, unique in its conversation.
	From wire.UserID    `json:"from,omitempty"`          // The sender's id. Without it, the sender is the app.
	Time Time           `json:"time" history:"required"` // When it was sent.
	// Its position in the conversation. Give it for all messages of a conversation or for none. Without it, messages
	// are ordered by time, and then as in the file.
	Seq          uint64         `json:"seq,omitempty"`
	Text         string         `json:"text,omitempty"`          // The text.
	Files        []File         `json:"files,omitempty"`         // The attached files.
	Poll         *Poll          `json:"poll,omitempty"`          // The poll, if the message is one.
	Body         []byte         `json:"body,omitempty"`          // Instead of `text` and `files`: the raw content, in base64.
	ContentType  string         `json:"content_type,omitempty"`  // Your own type for the content.
	Custom       string         `json:"custom,omitempty"`        // Your own data.
	Mentions     []wire.UserID  `json:"mentions,omitempty"`      // The mentioned users.
	MentionAll   bool           `json:"mention_all,omitempty"`   // It mentions all members.
	Targets      []wire.UserID  `json:"targets,omitempty"`       // Only these members and the sender can read it.
	Thread       wire.MessageID `json:"thread,omitempty"`        // For a reply in a thread: the thread's first message.
	ReplyTo      wire.MessageID `json:"reply_to,omitempty"`      // The message that it quotes.
	Edited       Time           `json:"edited,omitempty"`        // When it was last edited or recalled.
	Recalled     bool           `json:"recalled,omitempty"`      // It was recalled. Members see a placeholder.
	Pin          *Pin           `json:"pin,omitempty"`           // Set if the message is pinned.
	SenderName   string         `json:"sender_name,omitempty"`   // The sender's name at the time. The default is the name in their profile.
	SenderAvatar string         `json:"sender_avatar,omitempty"` // The URL of the sender's picture at the time.
	Uncounted    bool           `json:"uncounted,omitempty"`     // It never counts as unread.
	Deletion
}

// File is an attachment. It needs a path or a URL.
type File struct {
	Path    string      `json:"path,omitempty"`    // Where the content is, relative to the imported folder or archive.
	URL     string      `json:"url,omitempty"`     // Where the content can be downloaded. Without `--download`, the message keeps this link.
	ID      string      `json:"id,omitempty"`      // The file's id in Quorate. Only exports have it.
	Name    string      `json:"name,omitempty"`    // The file's name.
	Type    string      `json:"type,omitempty"`    // Its media type, such as `image/png`.
	Size    int64       `json:"size,omitempty"`    // Its size in bytes.
	Width   uint32      `json:"width,omitempty"`   // The width of an image or video, in pixels.
	Height  uint32      `json:"height,omitempty"`  // The height of an image or video, in pixels.
	Seconds float64     `json:"seconds,omitempty"` // The duration of audio or video.
	Author  wire.UserID `json:"author,omitempty"`  // For a forwarded file: who uploaded the original. Erasing that user removes the file.
}

// Poll is the question and the options of a poll. Its votes are `vote` records.
type Poll struct {
	Question  string   `json:"question" history:"required"` // The question.
	Options   []string `json:"options" history:"required"`  // The answers.
	Multiple  bool     `json:"multiple,omitempty"`          // A voter may choose several answers.
	Anonymous bool     `json:"anonymous,omitempty"`         // Members see only the counts.
	Closes    Time     `json:"closes,omitempty"`            // When it closes or has closed.
}

// Pin says who pinned a message, and when.
type Pin struct {
	By   wire.UserID `json:"by,omitempty"`   // Who pinned it.
	Time Time        `json:"time,omitempty"` // When it was pinned.
}

// Reaction is one user's reaction to a message.
type Reaction struct {
	InConversation
	Message wire.MessageID `json:"message" history:"key"` // The message's id.
	User    wire.UserID    `json:"user" history:"key"`    // Who reacted.
	Emoji   string         `json:"emoji" history:"key"`   // The emoji, or your own name for the reaction.
	Time    Time           `json:"time,omitempty"`        // When they reacted.
	Deletion
}

// Vote is one user's vote in a poll.
type Vote struct {
	InConversation
	Message wire.MessageID `json:"message" history:"key"`      // The id of the poll's message.
	User    wire.UserID    `json:"user" history:"key"`         // Who voted.
	Options []uint32       `json:"options" history:"required"` // The positions of the chosen answers, from 0.
	Time    Time           `json:"time,omitempty"`             // When they voted.
	Deletion
}
