package outlet

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// The kinds of commands.
const (
	KindMove   kernel.Kind = 72
	KindDecide kernel.Kind = 73
)

// Command is a command about an outlet.
type Command interface {
	kernel.Command
	// Apply refuses or changes, and answers.
	Apply(t *kernel.Txn, h *kernel.Header) kernel.Result
	// Of returns the outlet's name.
	Of() string
}

// Move says what an outlet of the app was told since the last move.
type Move struct {
	Shard wire.Slot // its first one
	Name  string    // of the outlet
	After uint64    // the moves so far; another number than the place's is refused with Conflict

	Upto    uint64 // 0: as before
	Time    int64
	Edge    []Reached
	Late    []Late                // conversations that are late, or still are
	Told    []wire.ConversationID // conversations that are not late any more
	Letters []Letter              // what was given up, or tried again in vain
	Arrived []LetterID            // letters that were told after all

	End bool // forgets the outlet; Result.More: there is more to forget

	Types peopleevent.Set `json:",omitempty"` // replaces [Place.Types] unless it is 0. It needs format level 22
}

// Kind implements kernel.Command.
func (*Move) Kind() kernel.Kind { return KindMove }

// Of implements Command.
func (c *Move) Of() string { return c.Name }

// Subject implements kernel.Command.
func (c *Move) Subject() kernel.Subject { return kernel.Subject{Slots: true, Slot: c.Shard} }

// Append implements kernel.Command.
func (c *Move) Append(b []byte) []byte {
	b = bin.AppendString(bin.AppendUvarint(b, uint64(c.Shard)), c.Name)
	b = bin.AppendUvarint(bin.AppendUvarint(bin.AppendUvarint(b, c.After), c.Upto), uint64(c.Time))
	b = bin.AppendUvarint(bin.AppendBool(appendEdge(b, c.Edge), c.End), uint64(len(c.Late)))
	for i := range c.Late {
		b = c.Late[i].append(bin.AppendString(b, c.Late[i].Conversation))
	}
	b = bin.AppendUvarint(kernel.AppendIDs(b, c.Told), uint64(len(c.Letters)))
	for i := range c.Letters {
		b = c.Letters[i].append(appendLetterID(b, c.Letters[i].LetterID))
	}
	if b = appendLetterIDs(b, c.Arrived); c.Types != 0 {
		b = bin.AppendUvarint(b, uint64(c.Types))
	}
	return b
}

// Decode implements kernel.Command.
func (c *Move) Decode(in *bin.Reader) {
	*c = Move{
		Shard: kernel.ReadSlot(in), Name: kernel.ReadID[string](in), After: in.Uvarint(),
		Upto: in.Uvarint(), Time: int64(in.Uvarint()), Edge: readEdge(in), End: in.Bool(),
		Late:    kernel.ReadMany(in, func(in *bin.Reader) Late { return readLate(in, kernel.ReadID[wire.ConversationID](in)) }),
		Told:    kernel.ReadIDs[wire.ConversationID](in, maxMoved),
		Letters: kernel.ReadMany(in, func(in *bin.Reader) Letter { return readLetter(in, readLetterID(in)) }),
		Arrived: kernel.ReadMany(in, readLetterID),
	}
	if in.Len() > 0 {
		c.Types = peopleevent.Set(in.Uvarint())
	}
}

func appendLetterIDs(b []byte, ids []LetterID) []byte {
	b = bin.AppendUvarint(b, uint64(len(ids)))
	for _, id := range ids {
		b = appendLetterID(b, id)
	}
	return b
}

// Apply implements Command.
func (c *Move) Apply(t *kernel.Txn, h *kernel.Header) kernel.Result {
	if r := check(t, c.Shard, c.Name); r.Refusal != kernel.None {
		return r
	}
	key := placeKey(c.Shard, h.App, c.Name)
	p := loadPlace(t, key)
	if p.Moves != c.After {
		return kernel.Refuse(kernel.Conflict, "somebody else has moved the place")
	}
	late, letters := of(c.Shard, tableLate, h.App, c.Name), of(c.Shard, tableLetter, h.App, c.Name)
	if c.End {
		return end(t, key, late, letters)
	}
	for _, id := range c.Told {
		remove(t, append(slices.Clip(late), id...), &p.Late)
	}
	for i := range c.Late {
		put(t, append(slices.Clip(late), c.Late[i].Conversation...), c.Late[i].append([]byte{1}), &p.Late)
	}
	for _, id := range c.Arrived {
		remove(t, id.key(letters), &p.Letters)
	}
	for i := range c.Letters {
		put(t, c.Letters[i].key(letters), c.Letters[i].append([]byte{1}), &p.Letters)
	}
	if c.Upto > p.Upto {
		p.Upto, p.Time, p.Edge, p.Parts = c.Upto, c.Time, c.Edge, nil
	}
	p.Moves, p.Types = p.Moves+1, cmp.Or(c.Types, p.Types)
	t.Put(key, p.encode())
	return kernel.Result{}
}

func check(t *kernel.Txn, shard wire.Slot, name string) kernel.Result {
	switch {
	case shard != t.Slots().First:
		return kernel.Refuse(kernel.Moved, "the slot is another shard's")
	case name == "" || len(name) > maxName:
		return kernel.Refuse(kernel.Invalid, "an outlet's name has 1 to 64 bytes")
	default:
		return kernel.Result{}
	}
}

// put writes a row, and counts it if it was not there.
func put(t *kernel.Txn, key, value []byte, count *uint32) {
	if t.Get(key) == nil {
		*count++
	}
	t.Put(key, value)
}

// remove deletes a row, if it is there.
func remove(t *kernel.Txn, key []byte, count *uint32) {
	if t.Get(key) != nil {
		t.Delete(key)
		*count--
	}
}

// end forgets some of the rows behind the prefixes, and the place with the last of them.
func end(t *kernel.Txn, place []byte, prefixes ...[]byte) kernel.Result {
	var rows [][]byte
	for _, prefix := range prefixes {
		t.Scan(prefix, kernel.PrefixEnd(prefix), func(key, _ []byte) bool {
			rows = append(rows, bytes.Clone(key))
			return len(rows) < maxMoved
		})
	}
	for _, row := range rows {
		t.Delete(row)
	}
	if len(rows) >= maxMoved {
		return kernel.Result{More: true}
	}
	t.Delete(place)
	return kernel.Result{}
}

// Decide says what an operator wants to become of letters. Also without any, it has the
// conversations that are late tried at once.
type Decide struct {
	Shard   wire.Slot // its first one
	Name    string    // of the outlet
	Letters []LetterID
	Drop    bool // else they are told again
}

// Kind implements kernel.Command.
func (*Decide) Kind() kernel.Kind { return KindDecide }

// Of implements Command.
func (c *Decide) Of() string { return c.Name }

// Subject implements kernel.Command.
func (c *Decide) Subject() kernel.Subject { return kernel.Subject{Slots: true, Slot: c.Shard} }

// Append implements kernel.Command.
func (c *Decide) Append(b []byte) []byte {
	b = bin.AppendString(bin.AppendUvarint(b, uint64(c.Shard)), c.Name)
	return appendLetterIDs(bin.AppendBool(b, c.Drop), c.Letters)
}

// Decode implements kernel.Command.
func (c *Decide) Decode(in *bin.Reader) {
	*c = Decide{
		Shard: kernel.ReadSlot(in), Name: kernel.ReadID[string](in), Drop: in.Bool(),
		Letters: kernel.ReadMany(in, readLetterID),
	}
}

// Apply implements Command. Result.Count is how many of the letters were there.
func (c *Decide) Apply(t *kernel.Txn, h *kernel.Header) kernel.Result {
	if r := check(t, c.Shard, c.Name); r.Refusal != kernel.None {
		return r
	}
	key, letters := placeKey(c.Shard, h.App, c.Name), of(c.Shard, tableLetter, h.App, c.Name)
	p := loadPlace(t, key)
	var result kernel.Result
	for _, id := range c.Letters {
		row := id.key(letters)
		b := t.Get(row)
		if b == nil {
			continue
		}
		result.Count++
		if c.Drop {
			t.Delete(row)
			p.Letters--
			continue
		}
		l, err := decodeLetter(id, b)
		if err != nil {
			t.Fail(err)
			return result
		}
		l.Again = true
		t.Put(row, l.append([]byte{1}))
	}
	if c.Drop && result.Count > 0 {
		t.Put(key, p.encode())
	}
	return result
}
