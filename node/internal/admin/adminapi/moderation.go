package adminapi

import (
	"encoding/json"

	"github.com/quorate/quorate/node/moderation"
	"github.com/quorate/quorate/wire"
)

// UserInfo is the response to banning or unbanning a user.
type UserInfo struct {
	ID     wire.UserID `json:"id"`
	Banned bool        `json:"banned"`
	Reason string      `json:"reason,omitempty"`
	Until  int64       `json:"until,omitempty"` // Unix milliseconds; 0: until it is lifted

	Cleanup *Cleanup `json:"cleanup,omitempty"` // the user's latest; lifting the ban deletes it
}

// Cleanup is the progress of the job that removes what a banned user wrote.
type Cleanup struct {
	SinceMillis int64  `json:"since_millis"` // the start of the period, in Unix milliseconds
	Done        bool   `json:"done"`
	Chats       uint64 `json:"chats"`                 // visited; a community and its topics count as one
	TotalChats  uint64 `json:"total_chats,omitempty"` // 0 until they are counted; it can grow
	Messages    uint64 `json:"messages"`              // removed
	Reactions   uint64 `json:"reactions"`             // removed
	Reports     uint64 `json:"reports"`               // closed
	Error       string `json:"error,omitempty"`       // why the last step failed; it is being retried
}

// NewBan is the optional body of a ban.
type NewBan struct {
	Reason  string `json:"reason"`  // shown to the user
	Seconds int64  `json:"seconds"` // 0: until it is lifted

	// RemoveMillis starts a [Cleanup] of what the user wrote in that time before the ban.
	RemoveMillis *int64 `json:"remove_millis,omitempty"`
}

// ProfileReset says which parts of a user's profile to empty.
type ProfileReset struct {
	Name   bool `json:"name"`
	Avatar bool `json:"avatar"`
	Status bool `json:"status"`
}

// User describes a user, and their ban if they have one. Times are Unix milliseconds.
type User struct {
	UserInfo

	Since int64  `json:"since,omitempty"` // when the ban began
	By    string `json:"by,omitempty"`    // the name of the key that issued the ban
	Name  string `json:"name,omitempty"`
	Seen  int64  `json:"seen,omitempty"` // when the user last went online or offline
}

// UserList is a page of users, in the order of their ids.
type UserList struct {
	Users []User      `json:"users"`
	Next  wire.UserID `json:"next,omitempty"` // the value of the parameter "after" for the next page
}

// WordLists are an app's word lists, by the action taken on a matching message:
// "replace", "refuse" or "report".
type WordLists map[string][]string

// ListsChanged gives the number of words in each list that was replaced.
type ListsChanged map[string]int

// ReportList is one page of message reports, with the total count.
type ReportList struct {
	Reports []*moderation.Report `json:"reports"`
	Count   int                  `json:"count"`
}

// ReportDecision is a moderator's verdict on a reported message.
type ReportDecision struct {
	Verdict moderation.Verdict `json:"verdict"`
	By      string             `json:"by"`
	Note    string             `json:"note,omitempty"`
	// All also decides the other pending reports of the same message or user; see [moderation.Reports.DecideOthers].
	All bool `json:"all,omitempty"`
}

// Evidence is a report together with the content that a moderator needs to decide it. The raw fields are responses of
// the server API.
type Evidence struct {
	Report       *moderation.Report         `json:"report"`
	Conversation json.RawMessage            `json:"conversation,omitempty"` // only its name and identifying fields; absent if it was deleted
	Reported     json.RawMessage            `json:"reported,omitempty"`     // a page of messages with the report's copy of the message
	Answered     json.RawMessage            `json:"answered,omitempty"`     // a page with the root of the message's thread and the message that it answers, as they are now
	Context      json.RawMessage            `json:"context,omitempty"`      // a page with the message as it is now and the messages around it, oldest first
	Merged       map[string]json.RawMessage `json:"merged,omitempty"`       // the contents of each merged message (a bundle of copied messages), by its file id
	Files        json.RawMessage            `json:"files,omitempty"`        // download links for the files in all these messages
}
