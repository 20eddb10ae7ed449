package peopleevent

import (
	"iter"
	"strings"
)

// Type is the type of an event. The numeric values are stored on disk, so they must not change.
type Type uint8

// The types, which [Type.Summary] describes.
const (
	UserOnline Type = iota
	UserOffline
	UserSignedOut
	UserUpdated
	UserStatus
	UserBlocked
	UserUnblocked
	FriendRequested
	FriendDeclined
	FriendWithdrawn
	FriendAdded
	FriendRemoved
	JoinRequested
	JoinAccepted
	JoinDeclined
	ConversationRead
	ReportCreated
	ReportDecided
	ReactionAdded
	ReactionRemoved
	typeEnd
)

//nolint:gochecknoglobals // a lookup table
var types = [typeEnd]struct{ name, summary string }{
	UserOnline:       {"user.online", "A user has come online"},
	UserOffline:      {"user.offline", "A user's last session has ended"},
	UserSignedOut:    {"user.signed_out", "One or more devices of a user were signed out"},
	UserUpdated:      {"user.updated", "A user's profile was changed"},
	UserStatus:       {"user.status", "A user's status was set"},
	UserBlocked:      {"user.blocked", "A user has blocked another"},
	UserUnblocked:    {"user.unblocked", "A user has unblocked another"},
	FriendRequested:  {"friend.requested", "A user has sent a friend request"},
	FriendDeclined:   {"friend.declined", "A user's friend request was declined"},
	FriendWithdrawn:  {"friend.withdrawn", "A user has withdrawn their friend request"},
	FriendAdded:      {"friend.added", "Somebody was added to a user's friends. A mutual friendship has an event for each user"},
	FriendRemoved:    {"friend.removed", "Somebody was removed from a user's friends, also by a block"},
	JoinRequested:    {"join.requested", "A user has asked to join a group"},
	JoinAccepted:     {"join.accepted", "A user's request to join was accepted"},
	JoinDeclined:     {"join.declined", "A user's request to join was declined"},
	ConversationRead: {"conversation.read", "A user has read further in a conversation"},
	ReportCreated:    {"report.created", "A message or a user was reported"},
	ReportDecided:    {"report.decided", "A report was decided"},
	ReactionAdded:    {"reaction.added", "A user has reacted to a message"},
	ReactionRemoved:  {"reaction.removed", "A user has removed their reaction"},
}

// String returns the type's name in settings and requests.
func (t Type) String() string { return types[t].name }

// Summary says when an event of the type is sent.
func (t Type) Summary() string { return types[t].summary }

// Set has a bit for each type.
type Set uint64

const (
	// All has every type. In a list of type names, the name [SinkName] selects all types.
	All Set = 1<<typeEnd - 1
	// Recorded has the types that shards record as an [Event]. It excludes reactions, which are already entries in
	// their conversation's log.
	Recorded = All &^ (1<<ReactionAdded | 1<<ReactionRemoved)
)

// Select returns the types in a list of names, separated by spaces. It ignores other names.
func Select(list string) (s Set) {
	for name := range strings.FieldsSeq(list) {
		for t := range All.Types() {
			if name == SinkName || name == t.String() {
				s |= 1 << t
			}
		}
	}
	return s
}

// Has reports whether the set has a type.
func (s Set) Has(t Type) bool { return s&(1<<t) != 0 }

// Types yields the types in the set.
func (s Set) Types() iter.Seq[Type] {
	return func(yield func(Type) bool) {
		for t := range typeEnd {
			if s.Has(t) && !yield(t) {
				return
			}
		}
	}
}
