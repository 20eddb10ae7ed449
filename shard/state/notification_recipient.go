package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// recipient loads from the store what [decide] needs to determine whether a message is visible, unread or pushed for
// one member (its verdict). Its methods read rows, so they must not be called from the callback of a scan.
type recipient struct {
	r      kernel.Reader
	c      *conversation
	member Member // for the app, and in a conversation that stores no members, only User is set
}

// recipient returns a recipient for the user. The caller must have checked their access to the conversation.
func (c *conversation) recipient(r kernel.Reader, user wire.UserID) *recipient {
	to := &recipient{r: r, c: c}
	if t, ok := r.(*txn); ok {
		to.member = t.member(c.scope, user).Member
	} else {
		to.member, _ = loadMember(r, c.scope, user)
	}
	to.member.User = user
	return to
}

// cursor returns the member's cursor in the conversation itself.
func (to *recipient) cursor() ThreadCursor {
	row := loadCursor(to.r, to.c.scope, to.member.User)
	return ThreadCursor{Following: true, Read: row.Read, ReadAt: row.ReadAt}
}

func (to *recipient) threadCursor(root wire.Seq) ThreadCursor {
	cursor, _ := loadThreadCursor(to.r, to.c.scope, root, to.member.User)
	return cursor
}

// visibleAfter returns the sequence number after which the member can read messages.
func (to *recipient) after() wire.Seq {
	return max(to.c.head.floorSeq, to.member.visibleAfter(&to.c.info.Policy))
}

// unreadRange returns the range of messages that can be unread for the member, given this cursor.
func (to *recipient) unreadRange(cursor ThreadCursor) SeqRange {
	return SeqRange{max(cursor.Read, to.member.recipientState().since, to.c.head.floorSeq) + 1, to.c.head.seq}
}

// recipientState returns the inputs of [decide] for a message, except for those that only push notifications need.
func (to *recipient) recipientState(m *Message, cursor ThreadCursor) recipientState {
	s, c := to.member.recipientState(), to.c
	s.after, s.uncounted, s.cursor = to.after(), !c.info.Policy.Unread, cursor
	s.hidden = !to.member.hasInHistory(to.r, c, m.Seq)
	s.uncountedByRecall = m.Recalled && (m.Is(TraitThreadReply) || to.r.Get(c.scope.Number(nil, tableRecalled, uint64(m.Seq))) != nil)
	return s
}

// verdict returns the verdict on a message. cursor is the member's cursor in the message's thread, or else in the
// conversation. For a push notification, use [recipient.pushVerdict].
func (to *recipient) verdict(m *Message, cursor ThreadCursor) verdict {
	s := to.recipientState(m, cursor)
	return decide(notifiable{message: m}, &s)
}

// pushVerdict returns the complete verdict on a message, including whether to push it.
func (to *recipient) pushVerdict(m *Message) verdict {
	var s recipientState
	if m.Is(TraitThreadReply) {
		s = to.recipientState(m, to.threadCursor(m.More.ThreadSeq))
	} else {
		s = to.recipientState(m, to.cursor())
	}
	if m.Is(TraitStreamed) {
		stream := to.c.loadStream(to.r, m)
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
// message) if they can read it, or else the newest reply that they can read. It returns nil if they can read neither.
func (to *recipient) threadAnchor(root wire.Seq) *Message {
	if m := loadMessage(to.r, to.c.scope, root); m != nil && to.verdict(m, ThreadCursor{}).visible {
		return m
	}
	return to.newestReply(root)
}

// newestReply returns the newest reply of a thread that the member can read, or nil.
func (to *recipient) newestReply(root wire.Seq) *Message {
	for m := range to.c.walkReplies(to.r, root, SeqRange{to.after() + 1, to.c.head.seq}, false) {
		if to.verdict(m, ThreadCursor{}).visible {
			return m
		}
	}
	return nil
}

// replyIn returns the newest readable reply of a thread whose root the member cannot read, or nil.
func (to *recipient) replyIn(thread wire.MessageID) *Message {
	if root := to.c.rootSeq(to.r, thread); root != 0 {
		if m := to.threadAnchor(root); m != nil && m.Is(TraitThreadReply) && m.More.Thread == thread {
			return m
		}
	}
	return nil
}
