package document

import (
	"encoding/binary"
	"slices"

	"github.com/quorate/quorate/internal/optional"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire/bin"
)

// Mode says what may be there before a [Save]. Its numbers are durable.
type Mode uint8

// The modes.
const (
	Update Mode = 0 // the object must be there
	Create Mode = 1 // it must not
	Upsert Mode = 2 // either

	modeEnd Mode = 3
)

// Save changes an object, whole or not at all. Result.Data is the object as it is then,
// for [Decode]; the answer to a retry is without it. It is refused with Conflict if the
// object is of another version, and also if it would have values that no other object may
// have, without a claim: then Result.Data names them, for [DecodeUnclaimed].
type Save struct {
	Class, ID string
	By        Asker
	Mode      Mode
	Changes   []Change // done in their order
	Secrets   []Column // set whole; null removes one. Only the app may, except for index keys
	Unique    []string // paths: no other object of the class may have the same text there
	Claims    []Claimed
	If        uint64 // the version that is to be changed; 0: any

	Created, Updated int64 // milliseconds since 1970, of what was elsewhere before; 0: now. Only the app may

	// Large is for clusters whose nodes all read format level 10. The object may have [MaxObjectBytes],
	// Result.Count says how many [Parts] of stored columns were decoded, and the node may set the
	// times of a new object for any caller.
	Large bool
}

var (
	_ optional.Sized                = (*Save)(nil)
	_ optional.Brief[kernel.Result] = (*Save)(nil)
)

// Change is one operation.
type Change struct {
	Path  string // a column, or a place in one whose value is an object: "column.key.key"
	Op    jsonop.Op
	Value []byte // JSON; of Add, AddUnique and Remove an array of elements; of Delete none
}

// Claimed is a text at a path for which its entry has given out a number.
type Claimed struct {
	Path, Text string
	Number     uint64 // 0: none yet
}

// maxChanges is how many operations one save has.
const maxChanges = 2000

// Kind implements kernel.Command.
func (c *Save) Kind() kernel.Kind {
	if c != nil && c.Large {
		return KindSaveLarge
	}
	return KindSave
}

// Subject implements kernel.Command.
func (c *Save) Subject() kernel.Subject { return subjectOf(c.Class, c.ID) }

func subjectOf(class, id string) kernel.Subject {
	return kernel.Subject{Root: Key{Class: class, ID: id}.Root(), Answers: Answers()}
}

// Remembered is the answer that a retry gets: an object is too large to be kept with
// each change of it.
func (*Save) Remembered(r kernel.Result) kernel.Result {
	r.Data, r.Count = nil, 0
	return r
}

// Append implements kernel.Command.
func (c *Save) Append(b []byte) []byte {
	b = bin.AppendString(bin.AppendString(b, c.Class), c.ID)
	b = append(c.By.append(b), byte(c.Mode))
	b = bin.AppendUvarint(b, uint64(len(c.Changes)))
	for i := range c.Changes {
		one := &c.Changes[i]
		b = bin.AppendString(append(bin.AppendString(b, one.Path), byte(one.Op)), one.Value)
	}
	b = appendColumns(b, c.Secrets)
	b = bin.AppendUvarint(b, uint64(len(c.Unique)))
	for _, path := range c.Unique {
		b = bin.AppendString(b, path)
	}
	b = appendClaimed(b, c.Claims)
	for _, n := range [...]uint64{c.If, uint64(c.Created), uint64(c.Updated)} {
		b = bin.AppendUvarint(b, n)
	}
	return b
}

// Decode implements kernel.Command.
func (c *Save) Decode(in *bin.Reader) {
	c.Class, c.ID = kernel.ReadID[string](in), kernel.ReadID[string](in)
	c.By, c.Mode = readAsker(in), Mode(in.Byte())
	for range in.Count(maxChanges) {
		c.Changes = append(c.Changes, Change{Path: in.String(), Op: jsonop.Op(in.Byte()), Value: in.Bytes()})
	}
	c.Secrets = readColumns(in)
	for range in.Count(maxUnique) {
		c.Unique = append(c.Unique, in.String())
	}
	c.Claims = readClaimed(in)
	c.If, c.Created, c.Updated = in.Uvarint(), int64(in.Uvarint()), int64(in.Uvarint())
}

func appendClaimed(b []byte, all []Claimed) []byte {
	b = bin.AppendUvarint(b, uint64(len(all)))
	for _, c := range all {
		b = binary.BigEndian.AppendUint64(bin.AppendString(bin.AppendString(b, c.Path), c.Text), c.Number)
	}
	return b
}

func readClaimed(r *bin.Reader) []Claimed {
	var all []Claimed
	for range r.Count(maxUnique) {
		all = append(all, Claimed{r.String(), r.String(), r.Uint64()})
	}
	return all
}

// DecodeUnclaimed reads which values a [Save] has no claim for.
func DecodeUnclaimed(data []byte) ([]Claimed, error) {
	r := bin.NewReader(data)
	all := readClaimed(r)
	return all, r.Close()
}

func (c *Save) apply(s *Subject, h *kernel.Header) kernel.Result {
	key := Key{App: h.App, Class: c.Class, ID: c.ID}
	old := load(s, key)
	if r := c.refuse(old); r.Refusal != kernel.None {
		return r
	}
	if s.revives(key, c) {
		return kernel.Refuse(kernel.Exists, "the object was imported before, and has been deleted")
	}
	d := &Document{ID: c.ID, Created: s.Stamp}
	if old != nil {
		*d = *old
	} else if c.Created > 0 {
		d.Created = min(c.Created, s.Stamp)
	}
	changed := c.change(d)
	if changed.Refusal != kernel.None {
		return changed
	}
	lost, unclaimed := s.claims(key, c, old, d)
	if len(d.claims)+len(unclaimed) > maxUnique { // neither the row nor the answer could be read
		return kernel.Refuse(kernel.Limit, "an object has at most 64 values that no other one may have")
	}
	if len(unclaimed) > 0 {
		return kernel.Result{Refusal: kernel.Conflict, Text: "values that no other object may have are not claimed", Data: appendClaimed(nil, unclaimed)}
	}
	if s.outboxFull(key, lost) {
		return kernel.Refuse(kernel.Backlogged, "too much waits to be told of values that are free")
	}
	s.void(key, lost)
	if d.Updated = s.Stamp; c.Updated > 0 {
		d.Updated = min(max(c.Updated, d.Created), s.Stamp)
	}
	d.Version = s.version(old)
	s.ValBuf = d.append(s.ValBuf[:0])
	s.Put(key.row(), s.ValBuf)
	s.changed(key)
	return kernel.Result{Existed: old != nil, Timestamp: d.Updated, Count: changed.Count, Data: slices.Clone(s.ValBuf)}
}

// refuse says why an object must not be changed as it is.
func (c *Save) refuse(old *Document) kernel.Result {
	switch {
	case c.Class == "" || c.ID == "" || c.Mode >= modeEnd:
		return kernel.Refuse(kernel.Invalid, "the class or the id is missing, or there is no such mode")
	case !c.By.App && c.privileged():
		return kernel.Refuse(kernel.Forbidden, "only the app itself sets this")
	case c.Mode == Create && old != nil:
		return kernel.Refuse(kernel.Exists, "there is an object with this id")
	case old == nil && c.Mode != Update && c.If == 0:
		return kernel.Result{}
	default:
		return old.guard(&c.By, c.If)
	}
}

// privileged reports whether a save sets what only the app may set.
func (c *Save) privileged() bool {
	timed := c.Created != 0 || c.Updated != 0
	secret := slices.ContainsFunc(c.Secrets, func(one Column) bool { return !IsIndexKey(one.Name) })
	return secret || timed && (!c.Large || c.Mode != Create)
}

// guard refuses a change of an object that is not there, that the asker may not change, or
// that is of another version than he thinks; 0: any.
func (d *Document) guard(by *Asker, version uint64) kernel.Result {
	switch {
	case d == nil, !d.Allows(by, true) && !d.Allows(by, false): // whoever may not read it does not hear of it
		return kernel.Refuse(kernel.NotFound, "")
	case !d.Allows(by, true):
		return kernel.Refuse(kernel.Forbidden, "the object's ACL does not let you change it")
	case version != 0 && version != d.Version && !mutant.On(mutant.StaleCondition): // a planted bug, see package mutant
		return kernel.Refuse(kernel.Conflict, "the object has changed meanwhile")
	default:
		return kernel.Result{}
	}
}

// change does all operations, or refuses.
func (c *Save) change(d *Document) (result kernel.Result) {
	e := edit{columns: slices.Clone(d.Columns), docs: map[string]any{}}
	if c.Large {
		defer func() { result.Count = e.decoded }()
	}
	for i := range c.Changes {
		if r := e.do(&c.Changes[i]); r.Refusal != kernel.None {
			return r
		}
	}
	if r := e.finish(); r.Refusal != kernel.None {
		return r
	}
	d.Columns, d.Secrets = e.columns, slices.Clone(d.Secrets)
	for _, one := range c.Secrets {
		if d.Secrets = put(d.Secrets, one.Name, one.Value); string(one.Value) == "null" {
			d.Secrets = put(d.Secrets, one.Name, nil)
		}
	}
	return c.checkObject(d)
}
