package state

import (
	"slices"

	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/wire"
)

// entryEvents has the name under which each kind of log entry appears in a user's data export. A kind that is not
// listed here appears with its number.
//
//nolint:gochecknoglobals // a lookup table
var entryEvents = map[EntryKind]string{
	EntryEdited: "message edited", EntryRecalled: "message recalled", EntryMembersAdded: "members added", EntryMembersRemoved: "members removed",
	EntryRoleChanged: "role changed", EntryCreated: "conversation created", EntryUpdated: "conversation changed", EntryDestroyed: "conversation deleted",
	EntryMuted: "muted", EntryUnmuted: "unmuted", EntryBanned: "banned", EntryUnbanned: "unbanned", EntryPolicy: "policy changed",
	EntryMemberChanged: "member changed", EntryReacted: "reaction changed", EntryExtended: "message extensions changed", EntryPinned: "pin changed",
	EntryHidden: "messages deleted for you", EntryCleared: "history cleared", EntryThread: "thread changed", EntryThreadCursor: "thread read or followed",
	EntryTopic: "topic changed", EntryAttributes: "attributes changed", EntryCounters: "counters changed", EntryVoted: "voted", EntryOwnVote: "voted",
	EntryPollClosed: "poll closed", EntryDisappearingSet: "disappearing messages changed", EntryScheduleFailed: "scheduled message failed",
	EntryTrimmed: "old messages removed", EntryRewritten: "messages changed", EntryDisappeared: "message disappeared", EntryTopicActivity: "topics changed",
	EntryCallStarted: "call started", EntryCallAccepted: "call accepted", EntryCallRejected: "call rejected", EntryCallCancelled: "call cancelled", EntryCallTimedOut: "call timed out",

	EntryCallChanged: "call changed", EntryInvitation: "invitation changed",
	EntryJoined: "joined", EntryLeft: "left", EntryTagTaken: "signed in with a tag", EntryKicked: "signed out", EntryBlocked: "conversation blocked",
	EntryUnblocked: "conversation unblocked", EntrySettingsChanged: "settings changed", EntryRoomEntered: "room entered", EntryRoomLeft: "room left",
	EntryShutOut: "banned", EntryLetIn: "unbanned", EntryApplied: "join requests changed", EntryDecided: "join request decided",
	EntryContact: "contact changed", EntryProfile: "profile changed", EntryScheduleChanged: "scheduled messages changed",
}

// moderationEntries are the kinds of log entries whose Users are the targets of the action.
//
//nolint:gochecknoglobals // a lookup table
var moderationEntries = []EntryKind{
	EntryMembersAdded, EntryMembersRemoved, EntryRoleChanged, EntryMuted, EntryUnmuted, EntryBanned, EntryUnbanned, EntryMemberChanged,
}

func (x *exportedRow) entry() *Entry {
	return decoded(x, func(b []byte) (*Entry, error) { return decodeEntryRow(wire.Offset(x.lastNumber()), b) })
}

func eventFields(e *Entry) record.Record {
	var event any = entryEvents[e.Kind]
	if event == "" {
		event = uint8(e.Kind)
	}
	return record.Record{"event", event, "time", record.Time(e.Stamp)}
}

// exportEntry exports an entry of a conversation's log, if the user performed the action or was its target.
func exportEntry(x *exportedRow) record.Record {
	e := x.entry()
	if e == nil {
		return nil
	}
	moderation := slices.Contains(moderationEntries, e.Kind)
	if e.Actor != x.user && !e.Kind.IsPrivate() {
		if !moderation {
			return nil
		}
		return x.record("done_to_you", eventFields(e)...).With("role", roleName(e.Role), "reason", e.RemovalReason())
	}
	r := x.record("done_by_you", eventFields(e)...).With("seq", e.Target, "reason", e.RemovalReason())
	if moderation {
		return r.With("users", e.Users, "role", roleName(e.Role))
	}
	return r.With(changeFields(e)...)
}

// changeFields returns the content that the actor of an entry wrote.
func changeFields(e *Entry) record.Record {
	switch e.Kind {
	case EntryUpdated:
		return record.Record{"changed", record.Bytes(e.Changed), "sent", record.Bytes(e.Sent)}
	case EntryReacted:
		return record.Record{"emoji", e.Reaction().Emoji, "removed", e.ReactionRemoved()}
	case EntryPinned:
		return record.Record{"removed", e.Unpinned()}
	case EntryVoted, EntryOwnVote:
		return record.Record{"options", e.Choices().Options()}
	case EntryExtended, EntryAttributes:
		changed := map[string]string{}
		for _, extension := range DecodeExtensions(e.Changed) {
			changed[extension.Key] = extension.Value
		}
		return record.Record{"changed", changed}
	default:
		return nil
	}
}

// exportUserEntry exports an entry of the user's own log, without the details of other users' join requests. From
// another user's log it exports only the text of a friend request that the exported user sent. That text is included
// because the recipient's log keeps it after the request has ended.
func exportUserEntry(x *exportedRow) record.Record {
	e := x.entry()
	switch {
	case e == nil:
		return nil
	case x.User != x.user && e.Kind == EntryContact && e.Reason != "" && slices.Contains(e.Users, x.user):
		return record.Of("friend_request_sent", "user", x.User, "text", e.Reason)
	case x.User != x.user:
		return nil
	}
	if e = withoutBlocked(x.rows, userScope(x.App, x.user), e); e == nil {
		return nil
	}
	r := record.Of("notice", eventFields(e)...).With("conversation", e.Conversation)
	if e.Kind == EntryApplied && e.Actor != x.user {
		return r
	}
	return r.With("users", e.Users, "tag", e.Tag, "device", e.Device, "reason", e.Reason)
}

// exportPeopleEvent exports an event about the user that is queued for the app's webhook. It skips other users' events,
// because those events might reveal who blocks the exported user.
func exportPeopleEvent(x *exportedRow) record.Record {
	var row peopleEventRow
	x.read(&row)
	e, err := peopleevent.Decode(row.Event)
	if x.rows.Fail(err); e.User != x.user {
		return nil
	}
	return record.Of("pending_webhook_event", "event", e.Type.String(), "time", record.Time(row.Stamp), "conversation", e.Conversation)
}
