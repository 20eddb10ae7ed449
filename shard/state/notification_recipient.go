package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// recipient loads the inputs of [decide] for one member from the store. The result of decide, the verdict, says whether
// a message is visible, unread or pushed for that member. The methods of recipient read rows, so they must not be
// called from the callback of a scan.
type recipient struct {
	r      kernel.Reader
	c      *conversation
	member Member // for the app, and in a conversation that stores no members, only User is set
}

// recipient returns a recipient for the user. The caller must have checked the user's access to the conversation.
func (c *conversation) recipient(r kernel.Reader, user wire.UserID) *recipient {
	rcpt := &recipient{r: r, c: c}
	if t, ok := r.(*txn); ok {
		rcpt.member = t.member(c.scope, user).Member
	} else {
		rcpt.member, _ = loadMember(r, c.scope, user)
	}
	rcpt.member.User = user
	return rcpt
}

// cursor returns the member's cursor in the conversation itself, as opposed to a cursor in one of its threads.
func (rcpt *recipient) cursor() ThreadCursor {
	row := rcpt.c.cursorOf(rcpt.r, rcpt.member.User)
	return ThreadCursor{Following: true, Read: row.Read, ReadAt: row.ReadAt}
}

func (rcpt *recipient) threadCursor(root wire.Seq) ThreadCursor {
	cursor, _ := loadThreadCursor(rcpt.r, rcpt.c.scope, root, rcpt.member.User)
	return cursor
}

// visibleAfter returns the sequence number after which the member can read messages.
func (rcpt *recipient) visibleAfter() wire.Seq {
	return max(rcpt.c.head.floorSeq, rcpt.member.visibleAfter(&rcpt.c.info.Policy))
}

// unreadRange returns the range of messages that can be unread for the member, given this cursor.
func (rcpt *recipient) unreadRange(cursor ThreadCursor) SeqRange {
	return SeqRange{max(cursor.Read, rcpt.member.recipientState().since, rcpt.c.head.floorSeq) + 1, rcpt.c.head.seq}
}

// recipientState returns the inputs of [decide] for a message, except for those that only push notifications need.
func (rcpt *recipient) recipientState(m *Message, cursor ThreadCursor) recipientState {
	s, c := rcpt.member.recipientState(), rcpt.c
	s.after, s.uncounted, s.cursor = rcpt.visibleAfter(), !c.info.Policy.Unread, cursor
	s.hidden = !rcpt.member.hasInHistory(rcpt.r, c, m.Seq)
	s.uncountedByRecall = m.Recalled && (m.Is(TraitThreadReply) || rcpt.r.Get(c.scope.Number(nil, tableRecalled, uint64(m.Seq))) != nil)
	return s
}

// verdict returns the verdict on a message. If the message is a reply in a thread, cursor must be the member's cursor
// in that thread. Otherwise it must be the member's cursor in the conversation. For a push notification, use
// [recipient.pushVerdict].
func (rcpt *recipient) verdict(m *Message, cursor ThreadCursor) verdict {
	s := rcpt.recipientState(m, cursor)
	return decide(notifiable{message: m}, &s)
}

// pushVerdict returns the complete verdict on a message, including whether to push it.
func (rcpt *recipient) pushVerdict(m *Message) verdict {
	var s recipientState
	if m.Is(TraitThreadReply) {
		s = rcpt.recipientState(m, rcpt.threadCursor(m.More.ThreadSeq))
	} else {
		s = rcpt.recipientState(m, rcpt.cursor())
	}
	if m.Is(TraitStreamed) {
		stream := rcpt.c.loadStream(rcpt.r, m)
		s.ended, s.barred = stream.Ended, stream.Barred
	}
	return decide(notifiable{message: m}, &s)
}

// isBarred reports whether the sender is banned from the conversation, or is blocked in a direct chat. A topic has the
// bans of its parent conversation.
func (c *conversation) isBarred(r kernel.Reader, sender wire.UserID) bool {
	if blocked, _ := directChatRefusal(r, c.scope, sender, 0); blocked != kernel.None {
		return true
	}
	if t, ok := r.(*txn); ok { // use the transaction's cached conversation, which may have unwritten changes
		c = t.conversation(memberScope(c.scope))
	} else if c.isTopic() {
		c = loadConversation(r, memberScope(c.scope))
	}
	return c != nil && c.banned(r, sender)
}

// threadAnchor returns the message that represents a thread for the member. That is the thread's root (its first
// message) if the member can read the root. Otherwise it is the newest reply that the member can read. The result is
// nil if the member can read neither the root nor a reply.
func (rcpt *recipient) threadAnchor(root wire.Seq) *Message {
	if m := loadMessage(rcpt.r, rcpt.c.scope, root); m != nil && rcpt.verdict(m, ThreadCursor{}).visible {
		return m
	}
	return rcpt.newestReply(root)
}

// newestReply returns the newest reply of a thread that the member can read, or nil.
func (rcpt *recipient) newestReply(root wire.Seq) *Message {
	for m := range rcpt.c.walkReplies(rcpt.r, root, SeqRange{rcpt.visibleAfter() + 1, rcpt.c.head.seq}, false) {
		if rcpt.verdict(m, ThreadCursor{}).visible {
			return m
		}
	}
	return nil
}

// replyIn returns the newest reply in a thread that the member can read. It returns nil if there is no such reply, or
// if the member can read the thread's root.
func (rcpt *recipient) replyIn(thread wire.MessageID) *Message {
	if root := rcpt.c.rootSeq(rcpt.r, thread); root != 0 {
		if m := rcpt.threadAnchor(root); m != nil && m.Is(TraitThreadReply) && m.More.Thread == thread {
			return m
		}
	}
	return nil
}
