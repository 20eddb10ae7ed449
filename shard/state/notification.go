package state

import (
	"slices"

	"github.com/quorate/quorate/wire"
)

// This file has the rules for who is notified. docs/guides/notifications.md shows the rules as a table. The code for
// chat lists, threads, mentions, calls and push notifications all uses [decide]. Two things are instead maintained
// incrementally: a conversation's own unread count, and its index of mentions. TestCountsEqualVerdicts checks that both
// agree with decide.

// notificationsLevel is the format level from which apply writes the data that these rules need.
const notificationsLevel = 18

// chatSettingsLevel is the format level that added [Muting], archived chats, and drafts that put a chat into the user's
// chat list.
const chatSettingsLevel = 22

// verdict describes how a message or a call affects one member.
type verdict struct {
	visible   bool
	unread    bool // it counts as unread in its conversation or, for a reply, in its thread
	mentioned bool // it is unread, and mentions the member or everyone
	pushed    bool // the member's devices should show a notification
	silenced  bool // it would be pushed if notifications were not muted. The app's webhook may force the push
	ringing   bool // it is a call that rings for the member
}

// notifiable is a message or a call.
type notifiable struct {
	message *Message
	call    *Call
}

// recipientState is the input of [decide] for one member. The fields user and cursor are required, and so is ended for
// a streamed message's push. The other fields can be left zero, and then suppress no notification. So a caller that
// omits those fields might get a verdict with too many notifications, but never one with too few.
type recipientState struct {
	user wire.UserID

	first wire.Offset // the first log offset that the member can read
	after wire.Seq    // the member can read the messages after this one
	since wire.Seq    // messages up to here never notify them: they predate the join or a clearing of the history, or arrived while the chat was ignored

	quiet, ignores bool // quiet: push notifications are off; ignores: new messages are neither unread nor pushed
	mentionsOnly   bool // mentions and calls are pushed even if quiet is set
	uncounted      bool // the conversation has no unread counts

	// The remaining fields depend on the message or call.
	cursor            ThreadCursor // the cursor in the message's thread; outside threads, Following is always set
	hidden            bool         // they have deleted it for themselves
	uncountedByRecall bool         // a recall has removed it from unread counts
	ended             int64        // for a message whose text arrived in pieces (a stream): when the stream ended
	barred            bool         // the sender was blocked or banned while the stream was open or the call was ringing
}

// decide returns the verdict on a message or a call for one member.
func decide(e notifiable, s *recipientState) verdict {
	var v verdict
	var push bool
	if e.call != nil {
		v, push = s.ofCall(e.call)
	} else {
		v, push = s.ofMessage(e.message)
	}
	if push && !s.ignores && !s.barred {
		v.pushed = !s.quiet || s.mentionsOnly && e.isDirectedAt(s.user)
		v.silenced = !v.pushed
	}
	return v
}

// isDirectedAt reports whether e is a call, the record of a missed call, or a message that mentions the user.
func (e notifiable) isDirectedAt(user wire.UserID) bool {
	return e.call != nil || e.message.Is(TraitMissed) || e.message.mentions(user)
}

func (m *Message) mentions(user wire.UserID) bool {
	return m.MentionAll || slices.Contains(m.Mentions, user)
}

// ofMessage returns the verdict on a message, with the fields `pushed` and `silenced` left unset. The result `push` is
// true if the message would be pushed, ignoring the member's notification settings.
func (s *recipientState) ofMessage(m *Message) (v verdict, push bool) {
	v.visible = m.Seq > s.after && !s.hidden && m.visibleTo(s.user)
	if !v.visible || !s.isAddressedBy(m) {
		return v, false
	}
	isNew := m.Seq > s.cursor.Read
	v.unread = isNew && !s.uncounted && !s.uncountedByRecall && m.isCountable()
	v.mentioned = v.unread && m.mentions(s.user)
	readBeforeEnd := s.cursor.ReadAt != 0 && s.cursor.ReadAt <= s.ended
	return v, m.isPushable() && (isNew || readBeforeEnd)
}

// isAddressedBy reports whether a message that the member can read is meant to get their attention.
func (s *recipientState) isAddressedBy(m *Message) bool {
	only := m.addressees()
	return m.From != s.user && m.Seq > s.since && !s.ignores && s.cursor.Following && (len(only) == 0 || slices.Contains(only, s.user))
}

// ofCall is like ofMessage, for a call.
func (s *recipientState) ofCall(c *Call) (v verdict, push bool) {
	state := c.stateOf(s.user)
	v.visible = !c.hiddenFrom(s.user) && (c.Offset >= s.first || c.Caller == s.user || state != 0)
	v.ringing = v.visible && state == CallRinging
	return v, v.ringing && !c.OnlineOnly && !c.NoPush
}

// addressees returns the only members whom a message can notify, or nil if it can notify all members. The list might
// include the message's sender.
func (m *Message) addressees() []wire.UserID {
	if m.Is(TraitMissed) {
		return m.More.Missed
	}
	return m.Targets
}

func (m *Message) isCountable() bool {
	return m.Counted || m.Is(TraitThreadReply) && !m.Is(TraitUncounted)
}

func (m *Message) isPushable() bool {
	return !m.Recalled && !m.Deleted && !m.Is(TraitNoPush) && !m.Streaming()
}

// MayPush reports whether the entry can cause a push notification for anybody.
func (e *Entry) MayPush() bool { return e.CompletesMessage() && e.Message.isPushable() }

// MayPushTo reports whether a message can cause a push notification for a member. It assumes that the member follows
// the message's thread and has not read the message. The result `quiet` means that the notification is sent only if the
// app's webhook forces it. [Chats.StillUnread] makes the final decision.
func (m *Message) MayPushTo(member *Member) (may, quiet bool) {
	s := member.recipientState()
	s.cursor.Following = true
	v := decide(notifiable{message: m}, &s)
	return v.pushed || v.silenced, v.silenced
}

// recipientState returns the fields that can be derived from the member's row alone.
func (m *Member) recipientState() recipientState {
	more, s := m.more(), m.Settings()
	return recipientState{
		user: m.User, since: max(m.JoinedSeq, more.ClearedSeq, more.IgnoredSeq), ignores: s.Ignored,
		quiet: s.Quiet || s.Archived, mentionsOnly: !s.Quiet || s.Muting == Muting{MentionsOnly: true},
	}
}

// onArrival returns the verdict on a new message for a user with this cursor. It ignores the user's settings, so the
// verdict might have too many flags set.
func onArrival(m *Message, user wire.UserID, cursor ThreadCursor) verdict {
	return decide(notifiable{message: m}, &recipientState{user: user, cursor: cursor})
}
