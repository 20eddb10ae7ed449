package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Two kinds of row are no longer needed once a member's read cursor has passed them: the rows that index the member's
// mentions, and the rows that correct the member's unread count (exceptions). These rows are deleted when the cursor
// passes a multiple of pruneEvery. At most pruneRows rows of each kind are deleted at a time.
const (
	pruneEvery = 64
	pruneRows  = 64
)

// Unread is a member's unread state in a conversation.
type Unread struct {
	Count     uint64
	Mentioned bool        // an unread message mentions the member, or all members
	Read      wire.Seq    // the read cursor
	Last      wire.Seq    // the conversation's last message
	Offset    wire.Offset // the log's last offset: the result reflects all entries up to it
}

// Unread returns the user's unread state. The count is 0 if the policy disables unread counts, except in the
// [BroadcastLog].
func (s *Queries) Unread(app wire.AppID, id wire.ConversationID, user wire.UserID) (Unread, error) {
	return s.UnreadAfter(app, id, user, 0)
}

// UnreadAfter is like Unread, but assumes that the user has read at least up to the given message.
func (s *Queries) UnreadAfter(app wire.AppID, id wire.ConversationID, user wire.UserID, after wire.Seq) (Unread, error) {
	v, err := s.View()
	if err != nil {
		return Unread{}, err
	}
	sc := conversationScope(app, id)
	c, m, refused := readable(v, sc, user)
	if refused != nil {
		return Unread{}, closeRefused(v, refused)
	}
	read := max(readPosition(v, c, &m), after)
	u := Unread{Count: unreadCount(v, c, &m, read), Read: read, Last: c.head.seq, Offset: c.head.offset}
	u.Mentioned = u.Count > 0 && isMentioned(v, c, &m, read)
	return u, v.Close()
}

// isMentioned reports whether a message after the read cursor mentions a member. It ignores messages that the member
// has hidden.
func isMentioned(r kernel.Reader, c *conversation, m *Member, read wire.Seq) bool {
	after := max(read, c.head.floorSeq)
	if m.more().Hidden == 0 {
		return mentionedAfter(r, c.scope, m.User, after)
	}
	return len(unreadMentions(r, c, m.User, after, loadHidden(r, c.scope, m, after))) > 0
}

// readPosition returns the sequence number up to which nothing is unread for a member.
func readPosition(r kernel.Reader, c *conversation, m *Member) wire.Seq {
	return max(c.cursorOf(r, m.User).Read, m.recipientState().since)
}

// unreadCount counts a member's unread messages after the read cursor. It ignores messages that the member has hidden.
func unreadCount(r kernel.Reader, c *conversation, m *Member, read wire.Seq) uint64 {
	if c.isBroadcasts() {
		return unreadBroadcasts(r, c, m, read)
	}
	if !c.info.Policy.Unread || read >= c.head.seq || m.more().Ignores {
		return 0
	}
	n := countUnread(r, c, m.User, read)
	for seq := range loadHidden(r, c.scope, m, max(read, c.head.floorSeq)) { // map order does not affect the sum
		message := loadMessage(r, c.scope, seq)
		if n == 0 || message == nil {
			continue
		}
		s := (&recipient{r, c, *m}).recipientState(message, ThreadCursor{Following: !message.Is(TraitThreadReply), Read: read})
		if s.hidden = false; decide(notifiable{message: message}, &s).unread {
			n--
		}
	}
	return n
}

// countUnread counts a user's unread messages after the sequence number p, as (C(last) − C(p)) + (E(last) − E(p)) −
// R(p). C is the conversation's running count of messages, E is the user's running sum of exceptions to it, and R
// counts recalled messages: see unread_exception.go. Messages that retention has deleted are not counted.
func countUnread(v kernel.Reader, c *conversation, user wire.UserID, p wire.Seq) uint64 {
	p = max(p, c.head.floorSeq)
	n, ok := c.head.journal.countAfter(user, p)
	if !ok {
		before := c.head.floorCount
		if p > c.head.floorSeq {
			m := loadMessage(v, c.scope, p)
			if m == nil {
				return 0 // the message is missing although retention has not deleted it: report 0 rather than guess
			}
			before = m.Count
		}
		n = int64(c.head.count-before) + c.exceptionsBetween(v, user, p, c.head.seq)
	}
	if n <= 0 {
		return 0
	}
	n -= int64(loadRecalled(v, c.scope, user, p))
	if n > 0 {
		n -= countDisappeared(v, c, user, p)
	}
	return uint64(max(n, 0))
}

// pruneRead deletes a member's mention rows and exception rows up to the read cursor. It keeps the last exception row,
// which holds the running sum at the cursor. Earlier sums are never needed again.
func pruneRead(t *txn, s kernel.Scope, user wire.UserID, read wire.Seq) {
	for _, table := range [...]byte{tableMention, tableException} {
		var keys [][]byte
		lo := s.NameNumber(nil, table, string(user), 0)
		hi := s.NameNumber(nil, table, string(user), uint64(read)+1)
		t.Scan(lo, hi, func(key, _ []byte) bool {
			keys = append(keys, bytes.Clone(key))
			return len(keys) <= pruneRows
		})
		if table == tableException || len(keys) > pruneRows {
			keys = keys[:max(len(keys)-1, 0)]
		}
		for _, key := range keys {
			t.Delete(key)
		}
	}
}

// countMessage updates the unread counts for a new message that cannot be recorded in the conversation's [journal]. A
// message for all members raises the conversation's running count (C in [countUnread]), and adds an exception of −1 for
// its sender. A message for some members adds an exception of +1 for each of them.
func (c *conversation) countMessage(t *txn, m *Message) {
	c.flushJournal(t)
	if len(m.addressees()) == 0 {
		c.head.count++
		if m.From != "" {
			t.addException(c, m.From, -1)
		}
		return
	}
	for _, u := range m.addressees() {
		if u != m.From {
			t.addException(c, u, 1)
		}
	}
}
