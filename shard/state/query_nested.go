package state

import (
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A user can list the threads that they follow, or their unread mentions, across all of their chats. The queries in
// this file read one chat's part of such a list. That part covers the conversation and everything nested in it: its
// threads, and its topics (sub-conversations).

// NestedCursor is a position within one chat's part of a list. The zero value is the beginning.
type NestedCursor struct {
	Topic wire.ConversationID `json:",omitempty"` // empty: the conversation itself
	Root  wire.Seq            `json:",omitempty"` // in a list of mentions: the first message of the current thread; 0: the messages outside threads
	Seq   wire.Seq            `json:",omitempty"`
}

// NestedQuery selects a page of a member's followed threads, or of their unread mentions.
type NestedQuery struct {
	Mentions bool `json:",omitempty"`
	Unread   bool `json:",omitempty"` // only threads with unread replies
	From     NestedCursor
	Limit    int
	Spent    NestedCost // the cost of the chats that are already on the page
}

// NestedCost is the size of a page so far, and how many threads and messages were scanned for it.
type NestedCost struct{ Bytes, Work int }

// IsFull reports whether the page has to end.
func (c NestedCost) IsFull() bool { return c.Bytes >= pageBytes || c.Work >= threadPageWork }

// MentioningMessage is an unread message that mentions the reader.
type MentioningMessage struct {
	Conversation wire.ConversationID
	Message      *Message
}

// NestedPage is the result of a [NestedQuery].
type NestedPage struct {
	Threads  []Thread            `json:",omitempty"`
	Mentions []MentioningMessage `json:",omitempty"`
	Next     *NestedCursor       `json:",omitempty"` // nil: the chat has no more
	Spent    NestedCost
}

// Nested returns a page of a member's threads or mentions in one chat.
func (s Chats) Nested(r Reader, q NestedQuery) (page NestedPage, err error) {
	page.Spent = q.Spent
	err = s.readChat(r, q.From.Topic, func(c conversationView, topic wire.ConversationID) bool {
		reader := nestedReader{threadReader: c.threadReader(r.User), page: &page, limit: q.Limit, at: NestedCursor{Topic: topic}}
		if reader.size, reader.work = page.Spent.Bytes, page.Spent.Work+1; topic == q.From.Topic {
			reader.at = q.From
		}
		if q.Mentions && !reader.addMentions() || !q.Mentions && !reader.addThreads(q.Unread) {
			page.Next = &reader.at
		}
		page.Spent = NestedCost{reader.size, reader.work}
		return page.Next == nil
	})
	return page, err
}

// readChat visits a conversation and then its topics, until visit returns false. If firstTopic is not empty, it starts
// at that topic.
func (s Chats) readChat(r Reader, firstTopic wire.ConversationID, visit func(c conversationView, topic wire.ConversationID) bool) error {
	return s.read(r, func(c conversationView, _ *Access) kernel.Refusal {
		if firstTopic == "" && !visit(c, "") {
			return kernel.None
		}
		for _, topic := range c.liveTopics(c.v) {
			if topic.id() >= firstTopic && !visit(conversationView{conversation: topic, v: c.v}, topic.id()) {
				break
			}
		}
		return kernel.None
	})
}

// nestedReader adds one conversation's items to a page. Its add methods return false if the page fills up first.
type nestedReader struct {
	*threadReader

	page  *NestedPage
	limit int
	at    NestedCursor // the current position, at which the next page would continue
}

func (r *nestedReader) addThreads(unread bool) bool {
	var threads []Thread
	threads, r.at.Seq = r.threadReader.page(&ThreadQuery{Followed: true, Unread: unread, From: r.at.Seq, Limit: r.limit - len(r.page.Threads)})
	r.page.Threads = append(r.page.Threads, threads...)
	return r.at.Seq == 0
}

func (r *nestedReader) isFull() bool {
	return len(r.page.Mentions) >= r.limit || NestedCost{r.size, r.work}.IsFull()
}

func (r *nestedReader) addMentions() bool {
	if r.at.Root == 0 && !r.addOwnMentions() {
		return false
	}
	for _, row := range r.to.unreadThreadRows(r.at.Root, true, threadPageWork+1) {
		if row.Root != r.at.Root {
			r.at.Root, r.at.Seq = row.Root, 0
		}
		if r.isFull() || !r.addThreadMentions(row) {
			return false
		}
	}
	return true
}

// addOwnMentions adds the mentions in messages outside threads.
func (r *nestedReader) addOwnMentions() bool {
	cursor := r.to.cursor()
	for more := !r.to.member.more().Ignores; more; {
		found := unreadMentions(r.v, r.conversation, r.to.member.User, max(r.at.Seq, r.to.unreadRange(cursor).From-1), nil)
		for _, one := range found {
			if m := loadMessage(r.v, r.scope, one.Seq); m == nil || !r.addIfMentioned(m, cursor) {
				return m == nil
			}
		}
		more = len(found) == maxMentions
	}
	return true
}

func (r *nestedReader) addThreadMentions(row unreadThreadRow) bool {
	r.work++
	cursor := r.to.threadCursor(row.Root)
	in := r.to.unreadRange(cursor)
	for before := alwaysListed; before != r.at.Seq; {
		before = r.at.Seq
		for m := range r.walkReplies(r.v, row.Root, SeqRange{max(in.From, min(before, in.Upto)+1), min(in.Upto, row.Mentioned)}, true) {
			if !r.addIfMentioned(m, cursor) {
				return false
			}
		}
	}
	return true
}

// addIfMentioned adds a message if it mentions the reader, and moves past it. It returns false if the page is full.
func (r *nestedReader) addIfMentioned(m *Message, cursor ThreadCursor) bool {
	if r.isFull() {
		return false
	}
	if r.work, r.at.Seq = r.work+1, m.Seq; r.to.verdict(m, cursor).mentioned {
		r.markOwn(m, r.to.member.User)
		r.loadStreamText(r.v, m)
		r.page.Mentions, r.size = append(r.page.Mentions, MentioningMessage{r.id(), m}), r.size+m.size()
	}
	return true
}

// WithThreads returns the subset of ids whose conversations have threads or topics. All of the conversations must be in
// this shard.
func (s Chats) WithThreads(app wire.AppID, ids []wire.ConversationID) ([]wire.ConversationID, error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	ids = slices.DeleteFunc(slices.Clone(ids), func(id wire.ConversationID) bool {
		scope := conversationScope(app, id)
		return countRows(v, scope.Key(nil, tableThread), 1)+countRows(v, scope.Key(nil, tableTopic), 1) == 0
	})
	return ids, v.Close()
}

// UnreadEnd is the last message of a conversation or topic in which a member has something unread. Marking everything
// as read moves the member's cursors up to that message.
type UnreadEnd struct {
	Conversation      wire.ConversationID
	Seq               wire.Seq // of the last message
	Sent              int64    // the time of the last message
	Messages, Threads bool     // whether the conversation's own messages, or its threads, might still be unread or shown as push notifications
}

// UnreadEnds returns an [UnreadEnd] for the conversation and for each topic in which the reader has something unread.
func (s Chats) UnreadEnds(r Reader) (ends []UnreadEnd, err error) {
	err = s.readChat(r, "", func(c conversationView, _ wire.ConversationID) bool {
		to := c.recipient(c.v, r.User)
		end := UnreadEnd{Conversation: c.id(), Seq: c.head.seq, Sent: c.lastArrived(c.v), Threads: len(to.unreadThreadRows(0, true, 1)) > 0}
		if end.Messages = readPosition(c.v, c.conversation, &to.member) < c.head.seq; end.Messages || end.Threads {
			ends = append(ends, end)
		}
		return true
	})
	return ends, err
}
