package state

import (
	"fmt"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// conversation is a conversation's two rows, decoded: the head, which every
// send changes, and the info, which seldom changes and may be large. In apply
// it is cached and changed in place.
type conversation struct {
	scope kernel.Scope
	head  head
	info  Info

	touched uint64 // index of the last entry that changed the head: it is in the txn's dirty list
	marked  uint64 // index of the last entry that wrote the dirty mark

	given     uint64 // the round of [givenIDs] that has all of this conversation; 0: none has
	manyGiven bool   // they are too many to be read

	journalEnd journalEnd // if listed, that of the last sender: their next send need not read the journal
}

// head is what a send changes of a conversation, and what is left of it when it
// is gone: the tombstone, kept for ever.
type head struct {
	flags     byte
	seq       wire.Seq    // last message's
	offset    wire.Offset // last entry's
	timestamp int64       // last message's; 0: there was none
	count     uint64      // C: counted messages so far; also kept in each message
	members   uint32

	// The retention floor: everything up to here was trimmed.
	floorOffset wire.Offset
	floorSeq    wire.Seq
	floorCount  uint64 // C at floorSeq

	gone int64 // when it was destroyed or expired; 0: it was not

	// Of the second version, which is that of a head in which one of them is set.
	asked    wire.Seq // last message that asked for a receipt
	bans     uint32   // users who are kept out
	managers uint32
	mutes    uint32 // members muted for ever or, where no members are stored, users muted at all

	gaps gaps // of the third version, which is that of a head with some

	// Of the fourth version, from format level 17: see chat_list_update.go.
	listChanges uint64      // changes for chat lists that have no log entry; 0: the older rules still apply
	listedSince wire.Offset // the last offset under the older rules

	journal journal // of the fifth version, which is that of a head with one

	nested byte // of the sixth version, from format level 18
}

// skip makes the log go on behind the next offsets.
func (h *head) skip(by wire.Offset) { h.gaps.skip(&h.offset, by) }

const (
	headMuted   = 1 << iota // nobody below a manager may speak
	headGone                // destroyed: the tombstone
	headExpired             // by its time
	headRoles               // roles were given
	headRetains             // it has a retention of its own, which that of its app leaves alone
	headListed              // it tells its members' lists of chats: chat_list_update.go
	headWarm                // their slots do not know its standing
	headWarming             // and have yet to be told so
)

// The bits of head.nested. Without them, a preview reads nothing about threads and topics.
const (
	headHasThreads    = 1 << iota // it has had a reply at level 18 or a backfill, and keeps tableUnreadThread
	headHasTopics                 // one of its topics has changed at level 18, or a backfill has found messages in one
	headTopicsChanged             // and a timer is about to report another change
)

// Info is what is known of a conversation beside its counts.
type Info struct {
	Policy     Policy
	Name       string
	Creator    wire.UserID
	Created    int64 // milliseconds since 1970
	Updated    int64 // last change of info, members, roles, mutes or blocks; grows with each
	Patched    int64 // last edit or recall of a message; grows with each, and with Updated
	Expires    int64 // 0: never
	Unique     bool
	Properties []Property // sorted by name

	// Of a conversation that was brought in from elsewhere, in milliseconds since 1970.
	Brought int64 `json:",omitempty"` // when it had changed there last; 0: it was made here
	Heard   int64 `json:",omitempty"` // its last message there, which may be gone

	Grace RetentionGrace `json:",omitzero"`
}

// Property is one of a conversation's properties; the value is JSON.
type Property struct {
	Name  string
	Value []byte
}

const (
	headVersion = 6
	infoVersion = 5
	// graceVersion precedes the info of a conversation whose retention was shortened.
	graceVersion = 6

	maxProperties    = 100
	maxPropertyName  = 128
	maxPropertyBytes = 16 << 10 // of all names and values together
	maxNameBytes     = 1024     // of a conversation's name
)

// appendHead appends
//
//	| version, 1 | flags, 1 | seq | offset | timestamp | count | members | floor offset | floor seq | floor count | gone |
//
// in the second version also
//
//	| asked | bans | mutes | managers |
//
// in the third one the gaps, and in the fourth
//
//	| list changes | listed since |
//
// The fifth ends with the [journal]. The sixth has before it | nested, 1 | whether there is one, 1 |.
func appendHead(b []byte, h *head) []byte {
	version := h.version()
	b = append(b, version, h.flags)
	for _, v := range [...]uint64{
		uint64(h.seq), uint64(h.offset), uint64(h.timestamp), h.count, uint64(h.members),
		uint64(h.floorOffset), uint64(h.floorSeq), h.floorCount, uint64(h.gone),
	} {
		b = bin.AppendUvarint(b, v)
	}
	if version == 1 {
		return b
	}
	b = bin.AppendUvarint(b, uint64(h.asked))
	b = bin.AppendUvarint(b, uint64(h.bans))
	b = bin.AppendUvarint(b, uint64(h.mutes))
	b = bin.AppendUvarint(b, uint64(h.managers))
	if version == 2 {
		return b
	}
	if b = appendGaps(b, h.gaps); version == 3 {
		return b
	}
	if b = bin.AppendUvarint(bin.AppendUvarint(b, h.listChanges), uint64(h.listedSince)); version == 4 {
		return b
	}
	if version == headVersion {
		if b = bin.AppendBool(append(b, h.nested), len(h.journal) > 0); len(h.journal) == 0 {
			return b
		}
	}
	return bin.AppendString(b, []byte(h.journal))
}

// version returns the oldest version that has room for the head.
func (h *head) version() byte {
	switch {
	case h.nested != 0:
		return headVersion
	case len(h.journal) > 0:
		return 5
	case h.listChanges != 0 || h.listedSince != 0:
		return 4
	case len(h.gaps) > 0:
		return 3
	case h.asked != 0 || h.bans != 0 || h.mutes != 0 || h.managers != 0:
		return 2
	default:
		return 1
	}
}

func decodeHead(b []byte) (head, error) {
	in := bin.NewReader(b)
	version := kernel.ReadVersion(in, headVersion)
	h := head{flags: in.Byte()}
	h.seq, h.offset = wire.Seq(in.Uvarint()), wire.Offset(in.Uvarint())
	h.timestamp, h.count = int64(in.Uvarint()), in.Uvarint()
	h.members = kernel.ReadUint32(in)
	h.floorOffset, h.floorSeq, h.floorCount = wire.Offset(in.Uvarint()), wire.Seq(in.Uvarint()), in.Uvarint()
	h.gone = int64(in.Uvarint())
	if version > 1 {
		h.asked, h.bans, h.mutes = wire.Seq(in.Uvarint()), kernel.ReadUint32(in), kernel.ReadUint32(in)
		h.managers = kernel.ReadUint32(in)
	}
	if version > 2 {
		h.gaps = readGaps(in)
	}
	if version > 3 {
		h.listChanges, h.listedSince = in.Uvarint(), wire.Offset(in.Uvarint())
	}
	if version > 5 {
		h.nested = in.Byte()
	}
	if version == 5 || version > 5 && in.Bool() {
		h.journal = readJournal(in)
	}
	if err := in.Close(); err != nil {
		return head{}, fmt.Errorf("decode a conversation's head: %w", err)
	}
	return h, nil
}

// appendInfo appends
//
//	| version, 1 | policy | name | creator | created | updated | patched | expires | unique, 1 | properties: count | name | value | ...
//
// The first version has a shorter policy, and no patched. It is that of an info of
// which it says everything. The third, of what was brought in, has after all else
//
//	| brought | heard |
//
// and the fourth behind that the policy's charter. The fifth adds the interval of slow mode. The sixth is
//
//	| version, 6 | previous retention | until | an info of an earlier version |
func appendInfo(b []byte, c *Info) []byte {
	if c.Grace.Until != 0 {
		b = bin.AppendVarint(bin.AppendVarint(append(b, graceVersion), c.Grace.Previous), c.Grace.Until)
	}
	version := byte(2)
	switch {
	case c.Policy.Charter != nil && c.Policy.Charter.SlowMillis != 0:
		version = infoVersion
	case c.Policy.Charter != nil:
		version = 4
	case c.Brought != 0:
		version = 3
	case c.Patched == 0 && c.Policy.isFirst():
		version = 1
	}
	b = append(b, version)
	b = appendPolicy(b, &c.Policy, version)
	b = bin.AppendString(b, c.Name)
	b = bin.AppendString(b, c.Creator)
	b = bin.AppendUvarint(b, uint64(c.Created))
	b = bin.AppendUvarint(b, uint64(c.Updated))
	if version > 1 {
		b = bin.AppendUvarint(b, uint64(c.Patched))
	}
	b = bin.AppendUvarint(b, uint64(c.Expires))
	b = bin.AppendBool(b, c.Unique)
	b = appendProperties(b, c.Properties)
	if version < 3 {
		return b
	}
	b = bin.AppendUvarint(bin.AppendUvarint(b, uint64(c.Brought)), uint64(c.Heard))
	if version < 4 {
		return b
	}
	if b = appendForm(b, c.Policy.Charter); version < 5 {
		return b
	}
	return bin.AppendVarint(b, c.Policy.Charter.SlowMillis)
}

func decodeInfo(b []byte) (Info, error) {
	in := bin.NewReader(b)
	var grace RetentionGrace
	version := kernel.ReadVersion(in, graceVersion)
	if version == graceVersion {
		if grace = (RetentionGrace{Previous: in.Varint(), Until: in.Varint()}); grace.Until == 0 {
			in.Fail(fmt.Errorf("%w: a grace period without an end", bin.ErrRange))
		}
		version = kernel.ReadVersion(in, infoVersion)
	}
	c := Info{
		Policy: readPolicy(in, version), Name: in.String(), Creator: kernel.ReadID[wire.UserID](in),
		Created: int64(in.Uvarint()), Updated: int64(in.Uvarint()), Grace: grace,
	}
	if version > 1 {
		c.Patched = int64(in.Uvarint())
	}
	c.Expires, c.Unique, c.Properties = int64(in.Uvarint()), in.Bool(), readProperties(in)
	if version > 2 {
		if c.Brought, c.Heard = int64(in.Uvarint()), int64(in.Uvarint()); c.Brought == 0 && version == 3 {
			in.Fail(fmt.Errorf("%w: brought in at no time", bin.ErrRange))
		}
	}
	if version > 3 {
		c.Policy.Charter = new(Charter)
		readForm(in, c.Policy.Charter)
	}
	if version > 4 {
		c.Policy.Charter.SlowMillis = in.Varint()
	}
	if err := in.Close(); err != nil {
		return Info{}, fmt.Errorf("decode a conversation's info: %w", err)
	}
	return c, nil
}

func appendProperties(b []byte, ps []Property) []byte {
	b = bin.AppendUvarint(b, uint64(len(ps)))
	for _, p := range ps {
		b = bin.AppendString(b, p.Name)
		b = bin.AppendString(b, p.Value)
	}
	return b
}

// readProperties copies the values: they outlive the input.
func readProperties(in *bin.Reader) []Property {
	n := in.Count(maxProperties)
	if n == 0 {
		return nil
	}
	ps := make([]Property, 0, n)
	for range n {
		ps = append(ps, Property{Name: in.String(), Value: append([]byte(nil), in.Bytes()...)})
	}
	return ps
}

// loadConversation reads a conversation, gone or not; nil when there was none.
func loadConversation(r kernel.Reader, s kernel.Scope) *conversation {
	return loadConversationInto(nil, r, s)
}

// loadConversationInto is loadConversation with memory to overwrite, which may be nil.
func loadConversationInto(c *conversation, r kernel.Reader, s kernel.Scope) *conversation {
	var k keyBuffer
	b := getRow(r, s.Key(k[:0], tableHead))
	if b == nil {
		return nil
	}
	if c == nil {
		c = new(conversation)
	}
	*c = conversation{scope: s}
	var err error
	if c.head, err = decodeHead(b); err != nil {
		r.Fail(err)
		return nil
	}
	if b = getRow(r, s.Key(k[:0], tableInfo)); b == nil {
		return c // a tombstone
	}
	if c.info, err = decodeInfo(b); err != nil {
		r.Fail(err)
		return nil
	}
	return c
}

// conversation returns a conversation to read and change; nil when there was
// none. It may be gone: see live.
func (t *txn) conversation(s kernel.Scope) *conversation {
	if s.Root == "" {
		return nil // its rows would lie in a slot that the command is not for
	}
	t.KeyBuf = s.Key(t.KeyBuf[:0], tableHead)
	if c := t.conversations.Get(t.KeyBuf); c != nil {
		return c
	}
	c := loadConversation(t, s)
	if c != nil {
		t.conversations.Put(s.Key(t.KeyBuf[:0], tableHead), c)
	}
	return c
}

// begin begins a conversation that was not there.
func (t *txn) begin(c *conversation) {
	c.head.skip(beginOf(t, c.scope.Slot))
	c.given = t.given.round // there is none
	t.conversations.Put(c.scope.Key(nil, tableHead), c)
}

// live refuses a conversation that is not there, or not any more. A row past
// its time is gone, though only a sweep removes it.
func (c *conversation) live(now int64) kernel.Refusal {
	switch {
	case c == nil:
		return kernel.NotFound
	case c.head.flags&headGone != 0, c.info.Expires != 0 && now >= c.info.Expires:
		return kernel.Gone
	default:
		return kernel.None
	}
}

func (c *conversation) id() wire.ConversationID { return wire.ConversationID(c.scope.Root) }

func (c *conversation) log() LogKey { return LogKey{App: c.scope.App, Conversation: c.id()} }

// touch has the head written when the entry ends.
func (c *conversation) touch(t *txn) {
	if c.touched != t.Index {
		c.touched = t.Index
		t.Touch(c)
	}
}

// Write implements [kernel.DirtyRow].
func (c *conversation) Write(t *kernel.Txn) {
	t.KeyBuf = c.scope.Key(t.KeyBuf[:0], tableHead)
	t.ValBuf = appendHead(t.ValBuf[:0], &c.head)
	t.Put(t.KeyBuf, t.ValBuf)
}

// writeInfo writes the info at once.
func (c *conversation) writeInfo(t *txn) {
	t.KeyBuf = c.scope.Key(t.KeyBuf[:0], tableInfo)
	t.ValBuf = appendInfo(t.ValBuf[:0], &c.info)
	t.Put(t.KeyBuf, t.ValBuf)
	c.tellChanged(t)
}

func (c *conversation) tellChanged(t *txn) {
	if t.told != nil {
		t.told.Changed = append(t.told.Changed, c.log())
	}
}

// next is the time of the next change or patch, after all that were before. So
// who knows the time up to which he has seen the entries that are not messages
// knows which ones he has not.
func (c *Info) next(stamp int64) int64 { return max(stamp, c.Updated+1, c.Patched+1) }

// update gives the conversation the time of a change, and writes the info. A
// command does it once, before its entries.
func (c *conversation) update(t *txn) int64 {
	c.info.Updated = c.info.next(t.Stamp)
	c.writeInfo(t)
	return c.info.Updated
}

// append adds an entry that is not a message to the conversation's log, with the
// next offset, the actor and, if it has none, the time of the last change.
func (c *conversation) append(t *txn, e *Entry) wire.Offset { return c.appendAs(t, t.Header.Actor, e) }

func (c *conversation) appendAs(t *txn, actor wire.UserID, e *Entry) wire.Offset {
	if c.isRetracted(t) { // its log ends with the deletion
		c.touch(t)
		return c.head.offset
	}
	c.head.offset++
	e.Offset, e.Seq = c.head.offset, c.head.seq
	if e.Stamp == 0 {
		e.Stamp = c.info.Updated
	}
	e.Actor = actor
	c.touch(t)
	t.appendEntry(c.scope, c.log(), e)
	c.settleRewrite(t, e.Target)
	if changesLists(t, e.Kind) {
		listing{c, t}.appended(c.head.seq)
	}
	return e.Offset
}
