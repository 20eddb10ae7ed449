package state

import (
	"slices"
	"sync"

	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// sentMessage is a message on its way into the state, with the entry by which
// the hook is told of it: one piece of memory for both.
type sentMessage struct {
	message Message
	entry   Entry
}

// tell returns the entry. The message must not change after that.
func (s *sentMessage) tell() *Entry {
	s.entry = messageEntry(&s.message)
	return &s.entry
}

// report is what the hook is told of one entry, in memory that serves a later entry
// afterwards. Else it would be a fifth of all that a busy node allocates.
type report struct {
	Applied

	sent  []sentMessage
	more  []MessageMore
	noted []listEntry

	deliver kernel.DeliverOutbox // is here for its memory, which an idle replica should not keep
}

// listEntry is an entry of a chat list's feed, with its change.
type listEntry struct {
	entry  Entry
	change ListChange
}

// newListEntry returns nil if there is no hook.
func (t *txn) newListEntry(id wire.ConversationID, change ListChange) *Entry {
	if t.told == nil {
		return nil
	}
	if len(t.told.noted) == 0 {
		t.told.noted = slices.Grow(t.told.noted, len(t.told.deliver.Rows))
	}
	t.told.noted = append(t.told.noted, listEntry{change: change}) // earlier ones stay where they are if this moves
	e := &t.told.noted[len(t.told.noted)-1]
	e.entry.Conversation, e.entry.List = id, &e.change
	return &e.entry
}

// newReport takes one out of a pool, which an idle replica leaves to the collector.
func newReport(pool *sync.Pool, index uint64, stamp int64) *report {
	r, ok := pool.Get().(*report)
	if !ok {
		r = new(report)
	}
	r.Index, r.Stamp = index, stamp
	return r
}

// release ends the report and the messages in it.
func (r *report) release(pool *sync.Pool) {
	clear(r.sent)
	clear(r.more)
	clear(r.noted)
	clear(r.Appended)
	clear(r.Dirty)
	r.Applied = Applied{Appended: r.Appended[:0], Dirty: r.Dirty[:0]}
	r.sent, r.more, r.noted = r.sent[:0], r.more[:0], r.noted[:0]
	pool.Put(r)
}

// newMessage returns an empty message to send. Only if the hook is told of it, it
// outlives the command.
func (t *txn) newMessage() *Message {
	switch {
	case t.told != nil:
		t.told.sent = append(t.told.sent, sentMessage{}) // earlier ones stay where they are if this moves
		t.sent = &t.told.sent[len(t.told.sent)-1]
	case t.sent == nil:
		t.sent = new(sentMessage)
	default:
		t.sent.message = Message{}
	}
	return &t.sent.message
}

// newMessageMore returns the empty optional part of a message to send, which lives as long as that.
func (t *txn) newMessageMore() *MessageMore {
	if t.told == nil {
		return new(MessageMore)
	}
	t.told.more = append(t.told.more, MessageMore{}) // earlier ones stay where they are if this moves
	return &t.told.more[len(t.told.more)-1]
}

// Applied is what one entry of the raft log changed that edges and sweepers
// want to know. It and what it points to must not be changed. The lists Appended and Dirty, and
// entries of the kind [EntryMessage] or with a [ListChange], are valid only until the hook returns.
type Applied struct {
	Index    uint64
	Stamp    int64
	Appended []Appended
	Changed  []LogKey // conversations of which more than messages and cursors is another now; a key may come twice
	Cursors  []CursorMoved
	Tallies  []Tally
	Revoked  []Revocation
	Pieces   []Piece
	Dirty    []DirtyChat // a conversation may come twice

	Documents []document.Key // that are others now, or gone; one may come twice
	Events    []document.Key // that have got an event for an after-hook
	Hurried   []wire.AppID   // whose events are to be retried at once

	Outlets      []OutletMoved
	PeopleEvents []Appended // without entries; the conversation is a peopleevent.LogID

	Outbox bool // rows were added to the outbox
	Timers bool // timers were set

	Transients []Transient // to be pushed and forgotten
}

// OutletMoved says that an outlet of an app was told something, or is to be: see package
// outlet.
type OutletMoved struct {
	App  wire.AppID
	Name string
	Upto uint64 // how far; 0: the place is where it was

	Decided bool // an operator has decided about letters, and wants nothing to wait any longer
}

// Transient is a message that is told to who is there and never stored: a will.
type Transient struct {
	Log     LogKey
	Message *Message
}

// Appended is one entry that was added to a log.
type Appended struct {
	Log    LogKey
	After  wire.Offset // the log's last offset before
	Offset wire.Offset // and now
	Seq    wire.Seq    // of a conversation: the sequence reached
	Entry  *Entry
	Origin kernel.Origin
}

// CursorMoved is where one member's cursors in a conversation are now.
type CursorMoved struct {
	App          wire.AppID
	Conversation wire.ConversationID
	User         wire.UserID
	Read         wire.Seq
	Delivered    wire.Seq
	ReadStamp    int64

	DeliveredStamp int64
	Receipts       bool    // the other members may know; else only the user himself
	Receipt        []Asked // messages that the cursors passed with this move and whose senders want to know
	Origin         kernel.Origin
}

// Asked is a message whose sender asked to be told when it is delivered or read.
type Asked struct {
	ID        wire.MessageID
	Seq       wire.Seq
	From      wire.UserID
	Timestamp int64
	Read      bool // the read cursor has passed it; else the delivered one
}
