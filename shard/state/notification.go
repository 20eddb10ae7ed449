package state

import (
	"slices"

	"github.com/quorate/quorate/wire"
)

// This file has the rules of who is notified, which docs/guides/notifications.md shows as a table. Chat
// lists, threads, mentions, calls and push notifications all ask [decide]. Only a conversation's own unread
// count and its mention rows are kept incrementally, and TestCountsEqualVerdicts holds them equal to it.

// notificationsLevel is the format level from which apply writes what these rules need.
const notificationsLevel = 18

// choicesLevel is the format level of [Muting], the archive, and drafts that put a chat into the list.
const choicesLevel = 22

// verdict is what a message or a call means for one member.
type verdict struct {
	visible   bool
	unread    bool // it counts in its conversation or, if it is a reply, in its thread
	mentioned bool // it is unread, and names them or all
	pushed    bool // their devices should show a notification
	silenced  bool // it would be pushed if the chat were not quiet. The app's hook may override that
	ringing   bool
}

// notifiable is a message or a call.
type notifiable struct {
	message *Message
	call    *Call
}

// situation is all that the rules need to know of a member. Apart from the user and the cursor, a zero
// field holds nothing back. So a caller without the state gets the most that the entry can mean.
type situation struct {
	user wire.UserID

	first wire.Offset // they can read the log from here
	after wire.Seq    // and the messages after this one
	since wire.Seq    // messages up to here came before they joined or cleared, or while they ignored the chat

	quiet, ignores bool
	mentionsOnly   bool // although the chat is quiet, what calls for them is pushed
	uncounted      bool // the conversation has no unread counts

	// The remaining fields depend on the entry.
	cursor  ThreadCursor // in its thread. In the conversation itself, every member follows
	hidden  bool         // they have deleted it for themselves
	lowered bool         // a recall has taken it out of unread counts
	ended   int64        // of a stream: when it ended
	barred  bool         // a block or ban came between them and its sender while the stream was open, or the call rang
}

// decide says what a message or a call means for a member.
func decide(e notifiable, s *situation) verdict {
	var v verdict
	var push bool
	if e.call != nil {
		v, push = s.ofCall(e.call)
	} else {
		v, push = s.ofMessage(e.message)
	}
	if push && !s.ignores && !s.barred {
		v.pushed = !s.quiet || s.mentionsOnly && e.callsFor(s.user)
		v.silenced = !v.pushed
	}
	return v
}

// callsFor reports whether it is a call, the record of a missed one, or a message that mentions a user.
func (e notifiable) callsFor(user wire.UserID) bool {
	return e.call != nil || e.message.Is(TraitMissed) || e.message.mentions(user)
}

func (m *Message) mentions(user wire.UserID) bool {
	return m.MentionAll || slices.Contains(m.Mentions, user)
}

func (s *situation) ofMessage(m *Message) (v verdict, push bool) {
	v.visible = m.Seq > s.after && !s.hidden && m.visibleTo(s.user)
	if !v.visible || !s.isAddressedBy(m) {
		return v, false
	}
	isNew := m.Seq > s.cursor.Read
	v.unread = isNew && !s.uncounted && !s.lowered && m.isCountable()
	v.mentioned = v.unread && m.mentions(s.user)
	readBeforeEnd := s.cursor.ReadAt != 0 && s.cursor.ReadAt <= s.ended
	return v, m.isPushable() && (isNew || readBeforeEnd)
}

// isAddressedBy reports whether a message that the member can read is meant to get their attention.
func (s *situation) isAddressedBy(m *Message) bool {
	only := m.addressees()
	return m.From != s.user && m.Seq > s.since && !s.ignores && s.cursor.Following && (len(only) == 0 || slices.Contains(only, s.user))
}

func (s *situation) ofCall(c *Call) (v verdict, push bool) {
	state := c.stateOf(s.user)
	v.visible = !c.hiddenFrom(s.user) && (c.Offset >= s.first || c.Caller == s.user || state != 0)
	v.ringing = v.visible && state == CallRinging
	return v, v.ringing && !c.OnlineOnly && !c.NoPush
}

// addressees returns the only members whom a message can notify, or nil for all. Its sender may be among them.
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

// MayPushTo reports whether a message can cause a push notification for a member who follows its thread
// and has not read it, and whether only the app's hook can force one. [Chats.StillUnread] has the last word.
func (m *Message) MayPushTo(member *Member) (may, quiet bool) {
	s := member.situation()
	s.cursor.Following = true
	v := decide(notifiable{message: m}, &s)
	return v.pushed || v.silenced, v.silenced
}

// situation returns what a member's own row says.
func (m *Member) situation() situation {
	more := m.more()
	return situation{
		user: m.User, since: max(m.JoinedSeq, more.ClearedSeq, more.IgnoredSeq), ignores: more.Ignores,
		quiet: m.Quiet || more.Archived, mentionsOnly: !m.Quiet || more.Muting == Muting{MentionsOnly: true},
	}
}

// onArrival returns the most that a new message can mean for a user with this cursor.
func onArrival(m *Message, user wire.UserID, cursor ThreadCursor) verdict {
	return decide(notifiable{message: m}, &situation{user: user, cursor: cursor})
}
