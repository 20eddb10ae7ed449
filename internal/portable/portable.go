// Package portable has what a cluster and "quorate leancloud fetch" exchange about the rows that
// LeanCloud's format can carry without widening anyone's rights.
//
// A request with [Header] gets its usual page, and a [Screening] with a verdict for each row. The
// fetch drops the rows, because a page that the cluster had shortened would end the paging. A
// cluster's page without verdicts is never kept, so a node of an earlier release discloses nothing.
package portable

// Header asks for a [Screening] beside the results of a page. It needs the master key.
const Header = "X-Quorate-Screen"

// Screening judges one page.
type Screening struct {
	Verdicts []Verdict `json:"verdicts"`

	// Needs are the settings, as NAME=VALUE, that an app must have to import the page's conversations.
	Needs []string `json:"needs,omitempty"`
}

// Verdict judges one row. Its texts are plural phrases for people, under which a fetch counts rows.
type Verdict struct {
	Withheld string   `json:"withheld,omitempty"` // why the row is left out; empty: it is exported
	Loses    []string `json:"loses,omitempty"`    // what an exported row lacks
}

// Subject is a user, a conversation or a message.
type Subject struct {
	Root string `json:"root"` // the id of the user or the conversation
	User bool   `json:"user,omitempty"`
	Seq  uint64 `json:"seq,omitempty"` // of a message
}

// Target has the settings of the importing app that a verdict relies on.
type Target struct {
	Invited        bool `json:"invited,omitempty"`
	Roles          bool `json:"roles,omitempty"`
	PrivateQueries bool `json:"private_queries,omitempty"`
}

// Disappearing is why a message with a lifetime is withheld.
const Disappearing = "disappearing messages"

// The reasons for rows that were deleted after their page was read. These are lost, and not private.
const (
	DeletedConversations = "deleted conversations"
	DeletedMessages      = "deleted messages"
)

// Never names what a fetch from a cluster leaves out without counting it.
func Never() []string {
	return []string{
		"bans from the app: ban those users again before they get access tokens. Their accounts, memberships and subscriptions are left out",
		"profiles, friends, blocks between users, presence, devices, and the record of erased users",
		"chat lists: drafts, folders, labels, archived and pinned chats, and notification settings other than mute",
		"threads, reactions, quotes, polls, pins, extensions, receipts, custom data and content types of messages",
		"attachments of the native protocol, merged messages, scheduled messages, calls and the log of events",
		"invite links, invitations, join requests, the directory, named roles, nicknames and properties of members, room attributes and counters",
		"private properties of conversations and users",
		"which conversations are native: all that are exported count as LeanCloud's, so unsigned logins reach them if the app accepts those",
		"retention periods, message timers, slow mode, recall windows, switched-off features and room settings",
		"temporary conversations, temporary mutes, mutes of former members, and the ends and reasons of conversations' bans, which become permanent",
		"private chats of official accounts with users who do not subscribe",
		"settings, hooks, undelivered events, word lists, reports, push credentials, push records, usage figures and the audit log",
	}
}
