package state

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// journal lists a conversation's newest sends. It is stored in the head, which every send writes anyway. A record
// replaces two rows: the sender's unread exception, and the response for the idempotency key. A flush writes those
// rows, bundled, and empties the journal. A record is
//
//	| sender's position * 2 + counted (1 byte) | user | instance | n | seq | offset | timestamp |
//
// Only a sender's first record has the user and the instance. The last three fields are deltas from the previous
// record.
//
// From the first record on, every counted message is in the journal, and no exception has a row. So any code that
// counts a message in another way must flush first. See also [kernel.Deferrer].
//
// The store's cost depends more on rows than on bytes. With a record of about 7 bytes, a send usually writes only two
// rows: the message and the head. A flush writes the same rows that earlier format levels write immediately, so old
// rows need no migration. The journal is flushed:
//
//   - when the journal is full;
//   - before a message that is targeted, has an id from the app, follows a future timestamp, or is in
//     an entry below journalLevel;
//   - before any other response is stored for a client instance that has a record;
//   - when one of its messages is trimmed, one of its senders is erased, or the conversation is
//     destroyed.
//
// A response in the journal has no timer: its 24 hours begin with the flush. A random idempotency key,
// as LeanMessage and the server API use, always has its own row.
type journal []byte

// A journal that has reached either limit is flushed before the next record. The limits determine what apply writes, so
// changing one needs a new format level.
const (
	journalLevel = 17

	maxJournalRecords = 16
	maxJournalBytes   = 192
)

type journalSender struct {
	user     []byte // empty: the message is not an unread exception for any user
	instance []byte // empty: the response is not deferred
}

func (s *journalSender) equal(other journalSender) bool {
	return bytes.Equal(s.user, other.user) && bytes.Equal(s.instance, other.instance)
}

type journalRecord struct {
	journalSender
	counted   bool
	n         uint64 // counter of the idempotency key; 0: no deferred response
	seq       wire.Seq
	offset    wire.Offset
	timestamp int64
}

// isExceptionFor reports whether the message is counted, but not for this user.
func (r *journalRecord) isExceptionFor(user wire.UserID) bool {
	return user != "" && string(r.user) == string(user)
}

func (r *journalRecord) response(id wire.ConversationID) kernel.Result {
	return kernel.Result{MessageID: wire.NewMessageID(id, r.timestamp, r.seq), Seq: r.seq, Offset: r.offset, Timestamp: r.timestamp}
}

// journalReader iterates over a journal without allocating. At the end it keeps the last record.
type journalReader struct {
	journalRecord
	in                   bin.Reader
	senders              [maxJournalRecords]journalSender
	senderCount, records int // how many senders and records were read
}

func (j journal) reader() journalReader { return journalReader{in: *bin.NewReader(j)} }

func (r *journalReader) next() bool {
	in := &r.in
	if in.Len() == 0 {
		return false
	}
	first := int(in.Byte())
	at := first / 2
	if at > r.senderCount || r.records == maxJournalRecords {
		in.Fail(fmt.Errorf("%w: sender %d in record %d of a journal", bin.ErrRange, at, r.records))
		return false
	}
	if at == r.senderCount {
		r.senders[at] = journalSender{user: in.Bytes(), instance: in.Bytes()}
		r.senderCount++
	}
	r.journalSender, r.counted, r.n = r.senders[at], first%2 == 1, in.Uvarint()
	r.seq += wire.Seq(in.Uvarint())
	r.offset += wire.Offset(in.Uvarint())
	r.timestamp += int64(in.Uvarint())
	r.records++
	return in.Err() == nil
}

// readJournal validates a journal and copies it, with room for another record.
func readJournal(in *bin.Reader) journal {
	const spare = 16
	stored := journal(in.Bytes())
	r := stored.reader()
	for r.next() {
		if len(r.user) > wire.MaxIDBytes || r.n != 0 && len(r.instance) != len(kernel.Token{}.Instance) {
			in.Fail(fmt.Errorf("%w: a journal's sender", bin.ErrRange))
		}
	}
	if r.in.Err() != nil || r.records == 0 {
		in.Fail(fmt.Errorf("%w: a journal of %d bytes", bin.ErrRange, len(stored)))
	}
	return append(make(journal, 0, len(stored)+spare), stored...)
}

// journalEnd is the state needed to append a record for one sender. The zero value is valid for an empty journal.
type journalEnd struct {
	journalRecord // the numbers of the last record, and the sender if listed

	listed            bool // the sender has a record
	position, records byte
}

func (j journal) endFor(sender *journalSender) journalEnd {
	r := j.reader()
	for r.next() { // the reader keeps the last record
	}
	e := journalEnd{journalRecord: r.journalRecord, position: byte(r.senderCount), records: byte(r.records)}
	if at := slices.IndexFunc(r.senders[:r.senderCount], sender.equal); at >= 0 {
		e.journalSender, e.listed, e.position = r.senders[at], true, byte(at)
	}
	return e
}

// append adds a record for e's sender. e remains valid afterwards only if the sender was already listed.
func (e *journalEnd) append(j journal, add *journalRecord) journal {
	first := 2 * e.position
	if add.counted {
		first++
	}
	if e.listed {
		j = append(j, first)
	} else {
		const numbers = 24 // bytes, usually
		j = append(slices.Grow(j, len(add.user)+len(add.instance)+numbers), first)
		j = bin.AppendString(bin.AppendString(j, add.user), add.instance)
	}
	for _, v := range [...]uint64{add.n, uint64(add.seq - e.seq), uint64(add.offset - e.offset), uint64(add.timestamp - e.timestamp)} {
		j = bin.AppendUvarint(j, v)
	}
	e.n, e.seq, e.offset, e.timestamp = add.n, add.seq, add.offset, add.timestamp
	e.records++
	return j
}

// countAfter returns how many messages after p were counted for a user, if the journal reaches back to p.
func (j journal) countAfter(user wire.UserID, p wire.Seq) (n int64, ok bool) {
	r := j.reader()
	for r.next() {
		if r.records == 1 && r.seq > p+1 {
			return 0, false
		}
		if r.seq > p && r.counted && !r.isExceptionFor(user) {
			n++
		}
	}
	return n, len(j) > 0
}

// has reports whether a message has a record. A targeted message never has one.
func (j journal) has(seq wire.Seq) bool {
	r := j.reader()
	for r.next() {
		if r.seq == seq {
			return true
		}
	}
	return false
}

// exceptions returns how many of the messages in (after, upto] are a user's exceptions.
func (j journal) exceptions(user wire.UserID, after, upto wire.Seq) (n int64) {
	r := j.reader()
	for r.next() {
		if after < r.seq && r.seq <= upto && r.isExceptionFor(user) {
			n++
		}
	}
	return n
}

// fitsJournal reports whether a journal record can represent a new message's response and unread exceptions.
func fitsJournal(t *txn, m *Message) bool {
	return t.AtLevel(journalLevel) && len(m.addressees()) == 0 && !m.Imported && m.Timestamp == t.Stamp
}

// addToJournal counts a new message, and defers the response to its command if it can.
func (c *conversation) addToJournal(t *txn, m *Message) {
	add := journalRecord{counted: m.Counted, seq: m.Seq, offset: m.Offset, timestamp: m.Timestamp}
	if t.DeferResponse() {
		add.instance, add.n = t.Header.Token.Instance[:], t.Header.Token.N
	} else if !m.Counted {
		return
	}
	if m.Counted {
		c.head.count++
		add.user = []byte(m.From)
	}
	end := &c.journalEnd
	if !end.listed || !end.equal(add.journalSender) {
		*end = c.head.journal.endFor(&add.journalSender)
	}
	if end.records == maxJournalRecords || len(c.head.journal) >= maxJournalBytes {
		c.flushJournal(t)
	}
	c.head.journal = end.append(c.head.journal, &add)
}

// flushJournal writes the rows that the records replace, and empties the journal.
func (c *conversation) flushJournal(t *txn) {
	if len(c.head.journal) == 0 {
		return
	}
	var user wire.UserID
	r := c.head.journal.reader()
	for r.next() {
		if string(user) != string(r.user) {
			user = wire.UserID(r.user)
		}
		if user != "" {
			t.writeException(c, user, r.seq, -1)
		}
		if r.n != 0 {
			response := r.response(c.id())
			t.StoreResponse(c.scope, conversationAnswers(), kernel.Token{Instance: [16]byte(r.instance), N: r.n}, &response)
		}
	}
	c.head.journal, c.journalEnd = c.head.journal[:0], journalEnd{}
	c.touch(t)
}

// trimJournal flushes the journal if it has a trimmed message, so that the sender and time do not stay in the head.
func (c *conversation) trimJournal(t *txn, upto wire.Seq) {
	if r := c.head.journal.reader(); r.next() && r.seq <= upto {
		c.flushJournal(t)
	}
}

// Deferred implements [kernel.Deferrer].
func (s *subjects) Deferred(table byte, scope kernel.Scope, token *kernel.Token) (d kernel.Deferred) {
	if table != tableToken {
		return d
	}
	c := s.conversation(scope)
	if c == nil {
		return d
	}
	if end := &c.journalEnd; end.listed && token.N > end.n && bytes.Equal(end.instance, token.Instance[:]) {
		return kernel.Deferred{Highest: end.n, Stamp: end.timestamp}
	}
	r := c.head.journal.reader()
	for r.next() {
		if !bytes.Equal(r.instance, token.Instance[:]) {
			continue
		}
		d.Highest, d.Stamp = r.n, r.timestamp
		if r.n == token.N {
			d.Response = new(r.response(c.id()))
		}
	}
	return d
}

// FlushDeferred implements [kernel.Deferrer].
func (s *subjects) FlushDeferred(scope kernel.Scope) { s.conversation(scope).flushJournal(&s.txn) }

// journalNamesUser implements [userRule.owns] for the head row.
func journalNamesUser(o *RowOwner, value []byte, user wire.UserID) bool {
	if o.Timer {
		return false
	}
	h, err := decodeHead(value)
	return err == nil && h.journal.exceptions(user, 0, h.seq) > 0
}

// eraseFromJournal moves the user's id into exception rows, which the erasure's next pass deletes.
func eraseFromJournal(c roster, _ wire.UserID) { c.flushJournal(c.t) }
