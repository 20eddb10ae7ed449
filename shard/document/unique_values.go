package document

import (
	"encoding/binary"
	"slices"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// Claim takes a value for an object, if nobody has it. Result.ClaimNumber is the number that a
// [Save] has to list: that of the command, or the one under which the object has the
// value already. It is refused with Exists if the value is another object's: then
// Result.Data is its id, Result.ClaimNumber its number, and Result.Count for how many
// milliseconds it has had that.
type Claim struct {
	Value   string // its [Value.Root]
	ID      string // the object
	Number  uint64 // made at random, not 0
	Instead uint64 // a number that its object has said is void
}

// Kind implements kernel.Command.
func (*Claim) Kind() kernel.Kind { return KindClaim }

// Subject implements kernel.Command.
func (c *Claim) Subject() kernel.Subject { return kernel.Subject{Root: c.Value, Answers: Answers()} }

// Append implements kernel.Command.
func (c *Claim) Append(b []byte) []byte {
	b = bin.AppendString(bin.AppendString(b, c.Value), c.ID)
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(b, c.Number), c.Instead)
}

// Decode implements kernel.Command.
func (c *Claim) Decode(in *bin.Reader) {
	*c = Claim{Value: kernel.ReadID[string](in), ID: kernel.ReadID[string](in), Number: in.Uint64(), Instead: in.Uint64()}
}

func (c *Claim) apply(s *Subject, h *kernel.Header) kernel.Result {
	if c.ID == "" || c.Number == 0 {
		return kernel.Refuse(kernel.Invalid, "a claim wants an object and a number")
	}
	key := valueRow(h.App, c.Value)
	switch e := loadEntry(s, key); {
	case e.number == 0 || e.number == c.Instead:
		s.Put(key, entry{c.ID, c.Number, s.Stamp}.append(nil))
		return kernel.Result{Login: c.Number}
	case e.id == c.ID:
		return kernel.Result{Login: e.number, Existed: true}
	default:
		if s.InFuture(e.since) {
			e.since = 0 // its age is unknown, so the caller checks whether it was abandoned
		}
		return kernel.Result{
			Refusal: kernel.Exists, Text: "another object has this value", Login: e.number, Data: []byte(e.id), Count: uint64(max(0, s.Stamp-e.since)),
		}
	}
}

// entry says whose a value is.
//
//	| version, 1 | id | number, 8 | since |
type entry struct {
	id     string
	number uint64 // 0: it is nobody's
	since  int64  // milliseconds since 1970
}

const entryVersion = 1

func (e entry) append(b []byte) []byte {
	return bin.AppendUvarint(binary.BigEndian.AppendUint64(bin.AppendString(append(b, entryVersion), e.id), e.number), uint64(e.since))
}

func decodeEntry(b []byte) (entry, error) {
	r := bin.NewReader(b)
	kernel.CheckVersion(r, entryVersion)
	e := entry{id: kernel.ReadID[string](r), number: r.Uint64(), since: int64(r.Uvarint())}
	return e, kernel.CloseRow(r, "unique value")
}

func loadEntry(r kernel.Reader, key []byte) entry {
	b := r.Get(key)
	if b == nil {
		return entry{}
	}
	e, err := decodeEntry(b)
	if err != nil {
		r.Fail(err)
	}
	return e
}

// Renounce asks an object whether it lists a claim, and makes sure that it never will if
// it does not. Result.Existed says that it does.
type Renounce struct {
	Class, ID string
	Value     string // its [Value.Root]
	Number    uint64
}

// Kind implements kernel.Command.
func (*Renounce) Kind() kernel.Kind { return KindRenounce }

// Subject implements kernel.Command.
func (c *Renounce) Subject() kernel.Subject { return subjectOf(c.Class, c.ID) }

// Append implements kernel.Command.
func (c *Renounce) Append(b []byte) []byte {
	b = bin.AppendString(bin.AppendString(bin.AppendString(b, c.Class), c.ID), c.Value)
	return binary.BigEndian.AppendUint64(b, c.Number)
}

// Decode implements kernel.Command.
func (c *Renounce) Decode(in *bin.Reader) {
	*c = Renounce{Class: kernel.ReadID[string](in), ID: kernel.ReadID[string](in), Value: kernel.ReadID[string](in), Number: in.Uint64()}
}

func (c *Renounce) apply(s *Subject, h *kernel.Header) kernel.Result {
	key := Key{App: h.App, Class: c.Class, ID: c.ID}
	if load(s, key).lists(c.Number) || mutant.On(mutant.ClaimForEver) { // a planted bug, see package mutant
		return kernel.Result{Existed: true}
	}
	free := []freed{{c.Value, c.Number}}
	if s.outboxFull(key, free) {
		return kernel.Refuse(kernel.Backlogged, "too much waits to be told of values that are free")
	}
	s.void(key, free)
	return kernel.Result{}
}

// freed is a value that an object does not have any more under a number.
type freed struct {
	value  string // its root
	number uint64
}

// claims lists in a changed document the claims of its unique values, and returns those
// that it gives up, and the values for which it has none.
func (s *Subject) claims(key Key, c *Save, old, d *Document) (lost []freed, unclaimed []Claimed) {
	paths := slices.Clone(c.Unique)
	if old != nil {
		for _, had := range old.claims {
			paths = append(paths, had.path)
		}
	}
	slices.Sort(paths)
	d.claims = nil
	for _, path := range slices.Compact(paths) {
		text, before := d.text(path), ""
		var had *listed
		if old != nil {
			before, had = old.text(path), old.claim(path)
		}
		if had != nil && text == before {
			d.claims = append(d.claims, *had)
			continue
		}
		if had != nil {
			lost = append(lost, freed{Value{Class: key.Class, Path: path, Text: before}.Root(), had.number})
		}
		if text == "" {
			continue
		}
		number := c.claimed(path, text)
		if number == 0 || s.Get(key.void(number)) != nil && !mutant.On(mutant.VoidForgotten) { // a planted bug, see package mutant
			unclaimed = append(unclaimed, Claimed{Path: path, Text: text})
			continue
		}
		d.claims = append(d.claims, listed{path, number})
	}
	return lost, unclaimed
}

// claimed returns the number of a value's claim; 0: there is none.
func (c *Save) claimed(path, text string) uint64 {
	for _, one := range c.Claims {
		if one.Path == path && one.Text == text {
			return one.Number
		}
	}
	return 0
}

// voidMillis is how long a void number is remembered: as long as the token of the save
// that it could come with.
const voidMillis = 24 * 60 * 60 * 1000

// void makes sure that an object never lists some numbers, and tells their values' entries.
func (s *Subject) void(key Key, free []freed) {
	for _, f := range free {
		row := key.void(f.number)
		if s.Get(row) == nil {
			s.Put(row, []byte{rowVersion})
			s.SetTimer(s.Stamp+voidMillis, timerVoid, row)
		}
		o := kernel.OutboxRow{OutboxRef: f.ref(key)}
		s.Note(&o)
	}
}

func (f freed) ref(key Key) kernel.OutboxRef {
	return kernel.OutboxRef{
		Kind: OutboxFreed, App: key.App, Conversation: wire.ConversationID(key.Root()), User: wire.UserID(f.value), Version: f.number,
	}
}

func (s *Subject) outboxFull(key Key, free []freed) bool {
	return slices.ContainsFunc(free, func(f freed) bool {
		ref := f.ref(key)
		return s.OutboxFullFor(&ref)
	})
}

// takeFreed frees a value, if its entry still has the number.
func takeFreed(s *Subject, o *kernel.OutboxRow) bool {
	key := valueRow(o.App, string(o.User))
	if e := loadEntry(s, key); e.number != o.Version || e.number == 0 {
		return false
	}
	s.Delete(key)
	return true
}
