package state

import (
	"bytes"
	"cmp"
	"fmt"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// EntryKind says what a log entry tells. Its numbers are durable.
type EntryKind uint8

// The kinds of entries of conversation logs and, from EntryJoined on, of user logs.
const (
	entryNone            EntryKind = iota
	EntryMessage                        // Message was sent; kept as the message's row, not as an entry's
	EntryEdited                         // Message was edited; it is as it is now
	EntryRecalled                       // Message was recalled
	EntryMembersAdded                   // Users came
	EntryMembersRemoved                 // Users went
	EntryRoleChanged                    // Users[0] has Role now
	EntryCreated                        // the conversation was made
	EntryUpdated                        // its properties changed: read them
	EntryDestroyed                      // it was destroyed; Expired says by its time
	EntryMuted                          // Users, or all when there are none, may not speak until Until (0: for ever)
	EntryUnmuted                        // Users, or all, may speak again
	EntryBanned                         // Users are kept out; those who were members are removed by the next entry
	EntryUnbanned                       // Users may come again
	EntryPolicy                         // the policy is another: read it
	EntryMemberChanged                  // Users[0] has another nickname, title or properties: read them
	EntryReacted                        // Actor has reacted to Message, see [Entry.Reaction]; Expired: taken it back
	EntryExtended                       // extensions of Message are others, see [DecodeExtensions]; Expired: all were removed first
	EntryPinned                         // Message is pinned; Expired: not any more
	EntryHidden                         // for Users[0] alone: they have deleted messages for themselves, see [Entry.Hidden]
	EntryCleared                        // for Users[0] alone: and all up to Seq
	EntryTrimmed                        // the oldest messages were removed, see [Entry.Rewritten]
	EntryRewritten                      // messages were deleted or changed without an entry of their own, see [Entry.Rewritten]
	EntryThread                         // the [ThreadSummary] of Message has changed
	EntryThreadCursor                   // for Users[0] alone: they have moved their cursor in the thread of Message, its root or a reply, see [Entry.ThreadCursor]
	EntryTopic                          // a topic of this community has changed, see [Entry.Topic]
	EntryAttributes                     // attributes were set or removed, see [DecodeExtensions]; none: read them again
	EntryCounters                       // all counters as they are now, see [DecodeCounters]
	EntryVoted                          // Actor has voted on Message, see [Entry.Choices]. In an anonymous poll it has neither actor nor choices
	EntryOwnVote                        // for Users[0] alone, and not for the app: their vote in an anonymous poll
	EntryPollClosed                     // the poll of Message is closed
	EntryDisappeared                    // the lifetime of Message is over
	EntryDisappearingSet                // later messages have another lifetime, see [Entry.Lifetime]
	EntryScheduleFailed                 // for Users[0] alone: their scheduled message was refused, see [Entry.ScheduleFailure]
	EntryTopicActivity   EntryKind = 44 // for nobody: its topics have changed or its threads were backfilled, so chat lists read it again. See [Entry.topicRange]
	EntryJoined          EntryKind = 64 // user log: the user is a member of Conversation since ConversationOffset, and Until there
	EntryLeft            EntryKind = 65 // user log: the user is no member of Conversation since then; Expired: it is gone
	EntryTagTaken        EntryKind = 66 // user log: Tag belongs to Device with Login
	EntryKicked          EntryKind = 67 // user log: logins from before Until have ended, see [Entry.EndsLogin]
	EntryBlocked         EntryKind = 68 // user log: the user blocked Conversation
	EntryUnblocked       EntryKind = 69 // user log: and does not any more
	EntrySettingsChanged EntryKind = 70 // user log: Tag says what of their own they have changed
	EntryRoomEntered     EntryKind = 71 // user log: the user is in Conversation, a chat room, and in no other
	EntryRoomLeft        EntryKind = 72 // user log: the user is not in Conversation any more; Expired: his session was lost, and its time to come back is over
	EntryShutOut         EntryKind = 73 // user log: Conversation, where the user was no member, keeps him out since Until
	EntryLetIn           EntryKind = 74 // user log: and does not any more
	EntryApplied         EntryKind = 75 // user log: requests to join Conversation are others; Actor has asked, with Reason, at Until
	EntryDecided         EntryKind = 76 // user log: their request to join Conversation was accepted or, with Expired, refused, with Reason, at Until
	EntryInvitation      EntryKind = 96 // user log: Actor has invited them to Conversation, until Until; 0: their invitation has ended
	EntryContact         EntryKind = 77 // user log: Users[0] has the [Relation] Login to the user now, or the user keeps something else about them
	EntryProfile         EntryKind = 78 // user log: the profile is another
	EntryPulse           EntryKind = 79 // of a [ChangeFeed]
	EntryScheduleChanged EntryKind = 92 // user log: their scheduled messages in Conversation have changed, see [Entry.HasFailedScheduled]
)

// IsPrivate tells whether entries of the kind are only for the user that they name.
func (k EntryKind) IsPrivate() bool {
	return k == EntryThreadCursor || k == EntryHidden || k == EntryCleared || k == EntryOwnVote || k == EntryScheduleFailed
}

// IsNotice tells whether entries of the kind say who comes, goes and is kept out:
// without [Policy.Notices] they are only for those users and for who did it.
func (k EntryKind) IsNotice() bool {
	switch k {
	case EntryMembersAdded, EntryMembersRemoved, EntryBanned, EntryUnbanned:
		return true
	default:
		return false
	}
}

// Entry is one entry of a conversation log or a user log. Which fields are set
// is the Kind's.
type Entry struct {
	Offset  wire.Offset
	Seq     wire.Seq // conversation log: the sequence that the conversation had reached with this entry
	Kind    EntryKind
	Stamp   int64       // milliseconds since 1970
	Actor   wire.UserID // who did it; empty: the app or the cluster
	Message *Message
	Target  wire.Seq // of an edit or a recall: the message's sequence
	Users   []wire.UserID
	Role    Role
	Until   int64
	Expired bool   // of EntryDestroyed: its time to live ended. Other kinds reuse it: see logentry_accessors.go
	Changed []byte // of an update: JSON object of what was touched, as it is now; what was deleted is absent
	Sent    []byte // of an update: UpdateConversation.Sent. See also [Entry.RemovalReason]

	Conversation       wire.ConversationID
	ConversationOffset wire.Offset
	Tag                string
	Device             string
	Login              uint64 // of EntryTagTaken: the login's number. For EntryContact use [Entry.Relation]
	Reason             string

	// Origin is where the command came from that made an entry which is pushed. It
	// is not stored: an entry that was read from a log has none.
	Origin kernel.Origin

	// An entry of a change feed may say what has changed, from format level 17. Neither is stored.
	List *ListChange `json:",omitempty"`
	Face *Face       `json:",omitempty"`
}

const entryRowVersion = 1

const (
	entryExpired = 1 << iota
	entryUserLog
	entryChanged
	entryFlagsEnd
)

// appendEntryRow appends the durable form of an entry that is not a message.
// Its offset is in the key.
//
//	| version, 1 | kind, 1 | flags, 1 | seq | stamp | actor | target | users | role, 1 | until |
//
// and with the flag of the user log
//
//	| conversation | offset there | tag | device | login | reason |
//
// or, with the flag of an update that tells what it changed
//
//	| changed | sent |
func appendEntryRow(b []byte, e *Entry) []byte {
	var flags byte
	if e.Expired {
		flags |= entryExpired
	}
	if e.Kind >= EntryJoined {
		flags |= entryUserLog
	} else if len(e.Changed)+len(e.Sent) > 0 {
		flags |= entryChanged
	}
	b = append(b, entryRowVersion, byte(e.Kind), flags)
	b = bin.AppendUvarint(b, uint64(e.Seq))
	b = bin.AppendUvarint(b, uint64(e.Stamp))
	b = bin.AppendString(b, e.Actor)
	b = bin.AppendUvarint(b, uint64(e.Target))
	b = kernel.AppendIDs(b, e.Users)
	b = append(b, byte(e.Role))
	b = bin.AppendUvarint(b, uint64(e.Until))
	if flags&entryChanged != 0 {
		return bin.AppendString(bin.AppendString(b, e.Changed), e.Sent)
	}
	if flags&entryUserLog == 0 {
		return b
	}
	b = bin.AppendString(b, e.Conversation)
	b = bin.AppendUvarint(b, uint64(e.ConversationOffset))
	b = bin.AppendString(b, e.Tag)
	b = bin.AppendString(b, e.Device)
	b = bin.AppendUvarint(b, e.Login)
	return bin.AppendString(b, e.Reason)
}

func decodeEntryRow(offset wire.Offset, b []byte) (*Entry, error) {
	in := bin.NewReader(b)
	kernel.CheckVersion(in, entryRowVersion)
	e := &Entry{Offset: offset, Kind: EntryKind(in.Byte())}
	flags := in.Byte()
	if flags >= entryFlagsEnd || (flags&entryUserLog != 0) != (e.Kind >= EntryJoined) || flags&entryUserLog != 0 && flags&entryChanged != 0 {
		in.Fail(fmt.Errorf("%w: flags %x of an entry of kind %d", bin.ErrRange, flags, e.Kind))
	}
	e.Expired = flags&entryExpired != 0
	e.Seq = wire.Seq(in.Uvarint())
	e.Stamp = int64(in.Uvarint())
	e.Actor = kernel.ReadID[wire.UserID](in)
	e.Target = wire.Seq(in.Uvarint())
	e.Users = kernel.ReadIDs[wire.UserID](in, kernel.MaxListed)
	e.Role = Role(in.Byte())
	e.Until = int64(in.Uvarint())
	if flags&entryChanged != 0 {
		e.Changed, e.Sent = bytes.Clone(in.Bytes()), bytes.Clone(in.Bytes())
	}
	if flags&entryUserLog != 0 {
		e.Conversation = kernel.ReadID[wire.ConversationID](in)
		e.ConversationOffset = wire.Offset(in.Uvarint())
		e.Tag = kernel.ReadID[string](in)
		e.Device = kernel.ReadID[string](in)
		e.Login = in.Uvarint()
		e.Reason = in.String()
	}
	if err := in.Close(); err != nil {
		return nil, fmt.Errorf("decode log entry %d: %w", offset, err)
	}
	return e, nil
}

// LogKey names a log: the conversation's, or the user's when there is no
// conversation.
type LogKey struct {
	App          wire.AppID
	Conversation wire.ConversationID
	User         wire.UserID
	Pulse        ChangeFeed `json:",omitempty"` // not the user log, but this change feed of the user
}

// Slot returns where the log lies.
func (k LogKey) Slot() wire.Slot {
	return wire.SlotOf(k.App, cmp.Or(string(k.Conversation), string(k.User)))
}

func (k LogKey) scope() kernel.Scope {
	if k.Conversation != "" {
		return conversationScope(k.App, k.Conversation)
	}
	return userScope(k.App, k.User)
}

// appendEntry writes the row of an entry and tells the hook. The caller has
// given it the next offset of its log's head. A message has its own row: for it
// only the hook is told.
func (t *txn) appendEntry(s kernel.Scope, k LogKey, e *Entry) {
	if e.Kind != EntryMessage {
		table := tableEntry
		if k.Conversation == "" {
			table = tableUserEntry
		}
		t.KeyBuf = s.Number(t.KeyBuf[:0], table, uint64(e.Offset))
		t.ValBuf = appendEntryRow(t.ValBuf[:0], e)
		t.Put(t.KeyBuf, t.ValBuf)
	}
	if t.told != nil {
		t.told.Appended = append(t.told.Appended, Appended{
			Log: k, After: e.Offset - 1, Offset: e.Offset, Seq: e.Seq, Entry: e, Origin: t.Header.Origin,
		})
	}
}
