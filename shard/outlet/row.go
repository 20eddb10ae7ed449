package outlet

import (
	"encoding/binary"
	"slices"

	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// The tables of outlets; package kernel draws the keys.
const (
	tablePlace  byte = 0x50 // | n, 1 | app, n | outlet |                         the place
	tableLate   byte = 0x51 // | n, 1 | app, n | m, 1 | outlet, m | conversation |  a conversation that is late
	tableLetter byte = 0x52 // | n, 1 | app, n | m, 1 | outlet, m | l, 1 | conversation, l | upto, 8 |  what was given up
)

// Place is how far a shard has told one outlet of an app.
type Place struct {
	Upto    uint64 // the last entry of the raft log of which it was told
	Time    int64  // of that entry, in milliseconds since 1970
	Moves   uint64 // how often it was moved; 0: never, the outlet is new here
	Late    uint32 // how many conversations are behind it
	Letters uint32 // how many letters there are

	// Edge is how far conversations were told that had something at Time, if they are not
	// too many: a millisecond may have more than what was told.
	Edge []Reached
	// Parts has a Time for each parent of a merged shard, until the place has moved.
	Parts []Part

	// Types is what the shard records for the sink [peopleevent.SinkName]; 0 for other sinks.
	Types peopleevent.Set `json:",omitempty"`
}

// Part is up to when the conversations of some slots were told.
type Part struct {
	Slots wire.SlotRange
	Time  int64
}

// Told returns up to when a shard's conversations were told.
func (p *Place) Told(slots wire.SlotRange) []Part {
	if len(p.Parts) > 0 {
		return p.Parts
	}
	return []Part{{slots, p.Time}}
}

// Reached is how far a conversation was told.
type Reached struct {
	Conversation wire.ConversationID
	Offset       wire.Offset
}

// Late is a conversation that is behind the place: what it has after an offset was not
// told.
type Late struct {
	Conversation wire.ConversationID
	After        wire.Offset
	Trouble
}

// Letter is a part of a conversation's log that was given up.
type Letter struct {
	LetterID
	After wire.Offset // the part is (After, Upto]
	Again bool        // somebody wants it to be told again
	Trouble
}

// LetterID names a letter of an outlet.
type LetterID struct {
	Conversation wire.ConversationID
	Upto         wire.Offset
}

// Trouble is why something was not told.
type Trouble struct {
	Since  int64  // the first try, in milliseconds since 1970
	Tries  uint32 // so far
	Reason string // of the last one, for people
}

// Limits of an outlet in one shard.
const (
	MaxLate    = 10_000
	MaxLetters = 10_000

	maxMoved = 1000 // conversations and letters, each, in one command
	maxName  = 64
	// MaxEdge bounds Place.Edge.
	MaxEdge   = 100
	maxReason = 500
)

func placeKey(slot wire.Slot, app wire.AppID, name string) []byte {
	return append(kernel.AppendShort(kernel.AppendTable(nil, slot, tablePlace), app), name...)
}

// of begins the keys of what an outlet has in a table.
func of(slot wire.Slot, table byte, app wire.AppID, name string) []byte {
	return kernel.AppendShort(kernel.AppendShort(kernel.AppendTable(nil, slot, table), app), name)
}

// encode returns | version, 1 | upto | time | moves | late | letters | edge |. Version 2
// goes on with | count | first slot | last slot | time | first slot | ..., and version 3 then with | types |.
func (p Place) encode() []byte {
	b := bin.AppendUvarint(bin.AppendUvarint([]byte{1}, p.Upto), uint64(p.Time))
	b = bin.AppendUvarint(bin.AppendUvarint(bin.AppendUvarint(b, p.Moves), uint64(p.Late)), uint64(p.Letters))
	b = appendEdge(b, p.Edge)
	if len(p.Parts) == 0 && p.Types == 0 {
		return b
	}
	b[0] = 2
	b = bin.AppendUvarint(b, uint64(len(p.Parts)))
	for _, part := range p.Parts {
		b = bin.AppendUvarint(bin.AppendUvarint(bin.AppendUvarint(b, uint64(part.Slots.First)), uint64(part.Slots.Last)), uint64(part.Time))
	}
	if p.Types != 0 {
		b[0] = 3
		b = bin.AppendUvarint(b, uint64(p.Types))
	}
	return b
}

// appendEdge appends | count | conversation | offset | conversation | offset | ...
func appendEdge(b []byte, edge []Reached) []byte {
	b = bin.AppendUvarint(b, uint64(len(edge)))
	for _, r := range edge {
		b = bin.AppendUvarint(bin.AppendString(b, r.Conversation), uint64(r.Offset))
	}
	return b
}

func readEdge(in *bin.Reader) []Reached {
	n := in.Count(MaxEdge)
	if n == 0 {
		return nil
	}
	edge := make([]Reached, 0, n)
	for range n {
		edge = append(edge, Reached{kernel.ReadID[wire.ConversationID](in), wire.Offset(in.Uvarint())})
	}
	return edge
}

func decodePlace(b []byte) (Place, error) {
	in := bin.NewReader(b)
	version := kernel.ReadVersion(in, 3)
	p := Place{
		Upto: in.Uvarint(), Time: int64(in.Uvarint()), Moves: in.Uvarint(),
		Late: kernel.ReadUint32(in), Letters: kernel.ReadUint32(in), Edge: readEdge(in),
	}
	if version >= 2 {
		for range in.Count(wire.Slots) {
			p.Parts = append(p.Parts, Part{wire.SlotRange{First: kernel.ReadSlot(in), Last: kernel.ReadSlot(in)}, int64(in.Uvarint())})
		}
	}
	if version == 3 {
		p.Types = peopleevent.Set(in.Uvarint())
	}
	return p, kernel.CloseRow(in, "place of an outlet")
}

func loadPlace(r kernel.Reader, key []byte) Place {
	b := r.Get(key)
	if b == nil {
		return Place{}
	}
	p, err := decodePlace(b)
	if err != nil {
		r.Fail(err)
	}
	return p
}

// append appends | since | tries | reason |.
func (t *Trouble) append(b []byte) []byte {
	reason := t.Reason
	if len(reason) > maxReason {
		reason = reason[:maxReason]
	}
	return bin.AppendString(bin.AppendUvarint(bin.AppendUvarint(b, uint64(t.Since)), uint64(t.Tries)), reason)
}

func readTrouble(in *bin.Reader) Trouble {
	return Trouble{Since: int64(in.Uvarint()), Tries: kernel.ReadUint32(in), Reason: in.String()}
}

// append appends | after | trouble |; the conversation is in the key of the row.
func (l *Late) append(b []byte) []byte {
	return l.Trouble.append(bin.AppendUvarint(b, uint64(l.After)))
}

func readLate(in *bin.Reader, id wire.ConversationID) Late {
	return Late{Conversation: id, After: wire.Offset(in.Uvarint()), Trouble: readTrouble(in)}
}

func decodeLate(id wire.ConversationID, b []byte) (Late, error) {
	in := kernel.OpenRow(b)
	l := readLate(in, id)
	return l, kernel.CloseRow(in, "conversation that is late")
}

// append appends | after | again, 1 | trouble |; the rest is in the key of the row.
func (l *Letter) append(b []byte) []byte {
	return l.Trouble.append(bin.AppendBool(bin.AppendUvarint(b, uint64(l.After)), l.Again))
}

func readLetter(in *bin.Reader, id LetterID) Letter {
	return Letter{LetterID: id, After: wire.Offset(in.Uvarint()), Again: in.Bool(), Trouble: readTrouble(in)}
}

func decodeLetter(id LetterID, b []byte) (Letter, error) {
	in := kernel.OpenRow(b)
	l := readLetter(in, id)
	return l, kernel.CloseRow(in, "letter")
}

// key appends what names the letter in the key of its row.
func (l LetterID) key(prefix []byte) []byte {
	return binary.BigEndian.AppendUint64(kernel.AppendShort(slices.Clip(prefix), l.Conversation), uint64(l.Upto))
}

// letterID reads what key appended.
func letterID(b []byte) (LetterID, error) {
	in := bin.NewReader(b)
	id := LetterID{Conversation: wire.ConversationID(in.Take(int(in.Byte()))), Upto: wire.Offset(in.Uint64())}
	return id, in.Close()
}

func appendLetterID(b []byte, l LetterID) []byte {
	return bin.AppendUvarint(bin.AppendString(b, l.Conversation), uint64(l.Upto))
}

func readLetterID(in *bin.Reader) LetterID {
	return LetterID{Conversation: kernel.ReadID[wire.ConversationID](in), Upto: wire.Offset(in.Uvarint())}
}
