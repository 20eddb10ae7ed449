package state

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// Message is a message as it is now.
type Message struct {
	ID          wire.MessageID
	Seq         wire.Seq
	Offset      wire.Offset // of its sending
	From        wire.UserID // empty: the app
	Timestamp   int64       // milliseconds since 1970; its order
	Body        []byte      // empty when recalled
	ContentType string
	Mentions    []wire.UserID
	MentionAll  bool
	Targets     []wire.UserID // only for these members and the sender; none: for all
	Edited      int64         // milliseconds since 1970 of the last edit or recall; 0: as sent
	Recalled    bool
	Imported    bool   // the id was not made of conversation, timestamp and sequence
	Count       uint64 // C: counted messages up to and with this one
	Counted     bool   // it counts for unread, of the targets if there are any
	Receipt     bool   // the sender wants to know when it is delivered and read
	Deleted     bool   // the app took it away without a word: only its place is left
	Truncated   bool   `json:",omitempty"` // by [Message.Preview]; not stored

	// Brought is of a message that was sent elsewhere and brought in: when that was, in
	// milliseconds since 1970, and never later than Timestamp. 0: it was sent here.
	Brought int64 `json:",omitempty"`

	// Accepted is when it was sent, if an earlier message from a wrong clock has kept Timestamp ahead
	// of that. Redated is when a repair found that it had such a time itself. Both are usually 0.
	Accepted, Redated int64 `json:",omitempty"`

	// Push is what the devices of those show who are away, as the sender wants it. Empty:
	// what the app says.
	Push []byte `json:",omitempty"`

	More *MessageMore `json:",omitempty"`
}

// Sent is when the message was sent, which people are shown; its order is its Timestamp.
func (m *Message) Sent() int64 { return cmp.Or(m.Brought, m.Timestamp) }

// visibleTo tells whether the message is for a reader. The app reads everything
// that is there.
func (m *Message) visibleTo(user wire.UserID) bool {
	if m.Deleted || m.Is(TraitCall) && m.More.Call.isBlockedBy(user) {
		return false
	}
	return len(m.Targets) == 0 || user == "" || user == m.From || slices.Contains(m.Targets, user)
}

const (
	messageVersion = 4

	messageBrought = 2
	messagePush    = 3
	messageDated   = 5

	maxContentType = 128
)

// MaxMentions is how many users a message can mention by name.
const MaxMentions = 100

const (
	messageMentionAll = 1 << iota
	messageRecalled
	messageCounted
	messageLists // mentions and targets follow
	messageEdited
	messageImported // the id follows; else it is made of conversation, timestamp and sequence
	messageReceipt
	messageDeleted // the last one that there is room for
)

// appendMessage appends the durable form; the sequence is in the key.
//
//	| version, 1 | flags, 1 | offset | timestamp | count | from | content type | body |
//
// then by the flags
//
//	| mentions | targets | edited | id |
//
// The second version, of what was brought in, says last how long before its timestamp it
// was sent. The third one, of what was sent here, has push data there. The fourth has
//
//	| when it was sent elsewhere, or 0 | push data | [MessageMore] |
//
// The fifth has | accepted | redated | version | there, and then what that earlier version has.
func appendMessage(b []byte, m *Message) []byte {
	var flags byte
	if m.MentionAll {
		flags |= messageMentionAll
	}
	if m.Recalled {
		flags |= messageRecalled
	}
	if m.Counted {
		flags |= messageCounted
	}
	if len(m.Mentions)+len(m.Targets) > 0 {
		flags |= messageLists
	}
	if m.Edited != 0 {
		flags |= messageEdited
	}
	if m.Imported {
		flags |= messageImported
	}
	if m.Receipt {
		flags |= messageReceipt
	}
	if m.Deleted {
		flags |= messageDeleted
	}
	b = append(b, m.version(), flags)
	b = bin.AppendUvarint(b, uint64(m.Offset))
	b = bin.AppendUvarint(b, uint64(m.Timestamp))
	b = bin.AppendUvarint(b, m.Count)
	b = bin.AppendString(b, m.From)
	b = bin.AppendString(b, m.ContentType)
	b = bin.AppendString(b, m.Body)
	if flags&messageLists != 0 {
		b = kernel.AppendIDs(kernel.AppendIDs(b, m.Mentions), m.Targets)
	}
	if flags&messageEdited != 0 {
		b = bin.AppendUvarint(b, uint64(m.Edited))
	}
	if flags&messageImported != 0 {
		b = bin.AppendString(b, m.ID)
	}
	return m.appendTail(b)
}

// appendTail appends the part of the row that depends on its version.
func (m *Message) appendTail(b []byte) []byte {
	if m.version() == messageDated {
		b = append(bin.AppendVarint(bin.AppendVarint(b, m.Accepted), m.Redated), m.undatedVersion())
	}
	switch m.undatedVersion() {
	case messageBrought:
		b = bin.AppendUvarint(b, uint64(m.Timestamp-m.Brought))
	case messagePush:
		b = bin.AppendString(b, m.Push)
	case messageVersion:
		b = appendForm(bin.AppendString(bin.AppendVarint(b, m.Brought), m.Push), m.More)
	}
	return b
}

// version is that of the durable form that has room for what the message has.
func (m *Message) version() byte {
	if m.Accepted != 0 || m.Redated != 0 {
		return messageDated
	}
	return m.undatedVersion()
}

func (m *Message) undatedVersion() byte {
	switch {
	case m.More != nil:
		return messageVersion
	case m.Brought != 0:
		return messageBrought
	case len(m.Push) > 0:
		return messagePush
	default:
		return 1
	}
}

// isDeleted tells of a message's row, without reading it, whether only its place is
// left.
func isDeleted(row []byte) bool { return len(row) > 1 && row[1]&messageDeleted != 0 }

// decodeMessage reads what appendMessage wrote. The result shares nothing with b.
func decodeMessage(conversation wire.ConversationID, seq wire.Seq, b []byte) (*Message, error) {
	return decodeMessageWith(conversation, seq, b, bytes.Clone)
}

// decodeWithoutBody is decodeMessage for a message that is about to be deleted. It saves the garbage of a copy.
func decodeWithoutBody(conversation wire.ConversationID, seq wire.Seq, b []byte) (*Message, error) {
	return decodeMessageWith(conversation, seq, b, func([]byte) []byte { return nil })
}

func decodeMessageWith(conversation wire.ConversationID, seq wire.Seq, b []byte, body func([]byte) []byte) (*Message, error) {
	in := bin.NewReader(b)
	version := kernel.ReadVersion(in, messageDated)
	flags := in.Byte()
	m := &Message{
		Seq: seq, MentionAll: flags&messageMentionAll != 0, Recalled: flags&messageRecalled != 0,
		Counted: flags&messageCounted != 0, Receipt: flags&messageReceipt != 0, Deleted: flags&messageDeleted != 0, Offset: wire.Offset(in.Uvarint()), Timestamp: int64(in.Uvarint()),
		Count: in.Uvarint(), From: kernel.ReadID[wire.UserID](in), ContentType: in.String(), Body: body(in.Bytes()),
	}
	if flags&messageLists != 0 {
		m.Mentions = kernel.ReadIDs[wire.UserID](in, MaxMentions)
		m.Targets = kernel.ReadIDs[wire.UserID](in, wire.MaxTargets)
	}
	if flags&messageEdited != 0 {
		m.Edited = int64(in.Uvarint())
	}
	if flags&messageImported != 0 {
		m.ID, m.Imported = kernel.ReadID[wire.MessageID](in), true
	}
	if version == messageDated {
		m.Accepted, m.Redated = in.Varint(), in.Varint()
		version = kernel.ReadVersion(in, messageVersion)
	}
	switch version {
	case messageBrought:
		earlier := in.Uvarint()
		if earlier >= uint64(m.Timestamp) {
			in.Fail(fmt.Errorf("%w: sent %d ms before %d", bin.ErrRange, earlier, m.Timestamp))
		}
		m.Brought = m.Timestamp - int64(earlier)
	case messagePush:
		m.Push = bytes.Clone(in.Bytes())
	case messageVersion:
		m.Brought, m.Push, m.More = in.Varint(), readBytes(in), new(MessageMore)
		readForm(in, m.More)
	}
	if err := in.Close(); err != nil {
		return nil, fmt.Errorf("decode message %d: %w", seq, err)
	}
	if !m.Imported {
		m.ID = wire.NewMessageID(conversation, m.Timestamp, seq)
	}
	return m, nil
}

// appendImported appends the row of an id that was not made here: | version, 1 | sequence |.
func appendImported(b []byte, seq wire.Seq) []byte {
	return bin.AppendUvarint(append(b, 1), uint64(seq))
}

// loadMessage reads the message at a sequence; nil when there is none.
func loadMessage(r kernel.Reader, s kernel.Scope, seq wire.Seq) *Message {
	if cache, ok := r.(*messageCache); ok {
		return cache.load(s, seq)
	}
	var k keyBuffer
	b := getRow(r, s.Number(k[:0], tableMessage, uint64(seq)))
	if b == nil {
		return nil
	}
	m, err := decodeMessage(wire.ConversationID(s.Root), seq, b)
	if err != nil {
		r.Fail(err)
		return nil
	}
	return m
}

// messageTime returns a message's timestamp, if it is stored. It scans, because apply keeps a copy of each row
// that it gets until the next commit, and retention asks for the oldest messages of many conversations at once.
func messageTime(t *txn, s kernel.Scope, seq wire.Seq) (millis int64, ok bool) {
	t.Scan(s.Number(nil, tableMessage, uint64(seq)), s.Number(nil, tableMessage, uint64(seq)+1), func(_, value []byte) bool {
		m, err := decodeWithoutBody(wire.ConversationID(s.Root), seq, value)
		if t.Fail(err); err == nil {
			millis, ok = m.Timestamp, true
		}
		return false
	})
	return millis, ok
}

// findMessage reads a message by its id: the sequence written in the id is
// trusted only if the message there has that id; ids that were not made here
// have a row.
func findMessage(r kernel.Reader, s kernel.Scope, id wire.MessageID) *Message {
	if seq, ok := id.Seq(wire.ConversationID(s.Root)); ok {
		if m := loadMessage(r, s, seq); m != nil && m.ID == id {
			return m
		}
	}
	b := r.Get(s.Name(nil, tableImported, string(id)))
	if b == nil {
		return nil
	}
	in := bin.NewReader(b)
	kernel.CheckVersion(in, 1)
	seq := wire.Seq(in.Uvarint())
	if err := in.Close(); err != nil {
		r.Fail(fmt.Errorf("decode the row of an imported message id: %w", err))
		return nil
	}
	return loadMessage(r, s, seq)
}

// changeable finds a message that the actor can see, or refuses.
func changeable(t *txn, h *kernel.Header, id wire.ConversationID, message wire.MessageID) (*conversation, *Message, kernel.Refusal) {
	conv := t.conversation(conversationScope(h.App, id))
	if r := conv.live(t.Stamp); r != kernel.None {
		return nil, nil, r
	}
	if h.Actor != "" && conv.role(t, h.Actor) == RoleNone {
		return nil, nil, kernel.NotMember
	}
	if h.Actor != "" && !conv.info.Policy.Members && t.AtLevel(11) && conv.banned(t, h.Actor) {
		return nil, nil, kernel.Banned
	}
	m := findMessage(t, conv.scope, message)
	if m == nil || m.Seq <= conv.head.floorSeq || !m.visibleTo(h.Actor) {
		return nil, nil, kernel.NotFound
	}
	if h.Actor != "" && conv.info.Policy.Members && !t.member(conv.scope, h.Actor).keeps(t, conv, m.Seq) {
		return nil, nil, kernel.NotFound
	}
	return conv, m, kernel.None
}

// moderatable is changeable for taking something away. An actor who has the permission also finds
// messages from before they joined, and those that they have hidden. Messages for other members
// only stay out of reach.
func moderatable(t *txn, id wire.ConversationID, message wire.MessageID, may Permission) (*conversation, *Message, kernel.Refusal) {
	conv, m, r := changeable(t, t.Header, id, message)
	if r != kernel.NotFound || !t.AtLevel(11) {
		return conv, m, r
	}
	conv, m, r = changeable(t, &kernel.Header{App: t.Header.App}, id, message)
	if actor := t.Header.Actor; r != kernel.None || !m.visibleTo(actor) || conv.may(t, actor, may) != kernel.None {
		return nil, nil, kernel.NotFound
	}
	return conv, m, kernel.None
}

// change writes a message that has a new form, and an entry that says so.
func (c *conversation) change(t *txn, kind EntryKind, m *Message) kernel.Result {
	return c.changeWith(t, &Entry{Kind: kind}, m)
}

// changeWith is change for an entry that has more than a kind.
func (c *conversation) changeWith(t *txn, e *Entry, m *Message) kernel.Result {
	c.info.Patched = max(c.info.next(t.Stamp), m.Edited+1, m.Timestamp+1)
	c.writeInfo(t)
	m.Edited = c.info.Patched
	if e.Kind != EntryRecalled || !mutant.On(mutant.RecallLeavesMessage) { // a planted bug, see package mutant
		c.writeMessage(t, m)
	}
	e.Target, e.Message, e.Stamp = m.Seq, m, m.Edited
	offset := c.append(t, e)
	return kernel.Result{MessageID: m.ID, Seq: m.Seq, Offset: offset, Timestamp: m.Edited}
}

// writeMessage replaces a stored message. The log reports the change: see message_change_log.go.
func (c *conversation) writeMessage(t *txn, m *Message) {
	c.dropOutdatedSearchFilter(t, m)
	c.putMessage(t, m)
	c.noteRewritten(t, m.Seq)
}

func (c *conversation) putMessage(t *txn, m *Message) {
	t.KeyBuf = c.scope.Number(t.KeyBuf[:0], tableMessage, uint64(m.Seq))
	t.ValBuf = appendMessage(t.ValBuf[:0], m)
	t.Put(t.KeyBuf, t.ValBuf)
}
