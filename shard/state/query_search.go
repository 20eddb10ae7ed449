package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Invalidation names stored messages that a Raft entry changes or deletes, so that a search index can drop them. See
// [Options.Invalidate].
type Invalidation struct {
	Index        uint64 // the Raft index of the entry
	App          wire.AppID
	Conversation wire.ConversationID // empty: all conversations of the app
	Seq          wire.Seq            // 0: all messages of the conversation
}

func (t *txn) invalidate(app wire.AppID, id wire.ConversationID, seq wire.Seq) {
	if t.onInvalidate != nil {
		t.onInvalidate(Invalidation{Index: t.Index, App: app, Conversation: id, Seq: seq})
	}
}

// Searchable is a conversation that is opened for one reader's search, under the access rules of [Queries.History]. It
// reads from a view (a snapshot), and is valid until that view is closed. Its methods return no errors. If a read
// fails, the view's Close method returns the error.
type Searchable struct {
	c      conversationView
	access Access
	reader wire.UserID
}

// OpenSearchable opens a conversation in a view, or says why the reader may not read it.
func OpenSearchable(v *kernel.View, r Reader) (*Searchable, kernel.Refusal) {
	c, a, refused := access(v, conversationScope(r.App, r.Conversation), r.User)
	if refused != nil {
		return nil, refused.Refusal
	}
	return &Searchable{c: c, access: a, reader: r.User}, kernel.None
}

// ID returns the conversation's id.
func (s *Searchable) ID() wire.ConversationID { return s.c.id() }

// Reader returns the user who searches. The empty user is the app.
func (s *Searchable) Reader() wire.UserID { return s.reader }

// Name returns the conversation's name.
func (s *Searchable) Name() string { return s.c.info.Name }

// Last returns the sequence number and the timestamp of the last message.
func (s *Searchable) Last() (wire.Seq, int64) { return s.c.head.seq, s.c.head.timestamp }

// Between returns the part of the reader's history between two timestamps, both included. If there are no such
// messages, the result's From is greater than its Upto.
func (s *Searchable) Between(since, until int64) SeqRange {
	h := &s.c.head
	if since > min(until, h.timestamp) {
		return SeqRange{From: 1}
	}
	r := SeqRange{From: max(h.floorSeq, s.access.AfterSeq) + 1, Upto: h.seq}
	if since > 0 {
		r.From = max(r.From, s.c.seqAtTime(since))
	}
	if until < h.timestamp {
		r.Upto = s.c.seqAtTime(until+1) - 1
	}
	return r
}

// Stored returns the messages in a short range, oldest first. It includes messages that the reader is not allowed to
// see, because a search index serves all readers. Check each search result with [Searchable.Shows].
func (s *Searchable) Stored(r SeqRange) (all []*Message) {
	c := s.c
	c.v.Scan(c.scope.Number(nil, tableMessage, uint64(r.From)), c.scope.Number(nil, tableMessage, uint64(r.Upto)+1), func(key, value []byte) bool {
		m, err := decodeMessage(c.id(), wire.Seq(kernel.LastNumber(key)), value)
		if err != nil {
			c.v.Fail(err)
			return false
		}
		all = append(all, m)
		return true
	})
	return all
}

// Shows reports whether the reader may see a message.
func (s *Searchable) Shows(m *Message) bool { return s.c.shows(m, s.reader, &s.access) }

// MarkOwn marks the reader's own reactions to a message.
func (s *Searchable) MarkOwn(m *Message) { s.c.markOwn(m, s.reader) }
