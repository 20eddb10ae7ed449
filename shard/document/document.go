package document

import (
	"encoding/binary"
	"slices"
	"strings"

	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire/bin"
)

// The limits of one object.
const (
	MaxBytes   = 128 << 10 // columns and secrets, including their names, for a [Save] without Large
	maxColumns = 1000
	maxName    = 128 // bytes of a column's name
	maxDepth   = 64  // nesting depth of lists and objects
	maxUnique  = 64  // unique values
)

// Column is a named JSON value.
type Column struct {
	Name  string
	Value []byte
}

// Document is an object of a class.
type Document struct {
	ID               string
	Created, Updated int64    // milliseconds since 1970
	Version          uint64   // grows with each change
	Columns          []Column // sorted by name
	Secrets          []Column // sorted by name; visible only to the app itself

	claims []heldClaim // sorted by path
}

// heldClaim is a claim that an object lists. The unique value at path has an entry with this claim number.
type heldClaim struct {
	path   string
	number uint64
}

const rowVersion = 1

// append appends the durable form; the id is in the key.
//
//	| version (1 byte) | created | updated | version | n | n x ( name | value ) | m | m x ( name | value ) | k | k x ( path | number, 8 ) |
func (d *Document) append(b []byte) []byte {
	b = append(b, rowVersion)
	b = bin.AppendUvarint(b, uint64(d.Created))
	b = bin.AppendUvarint(b, uint64(d.Updated))
	b = bin.AppendUvarint(b, d.Version)
	b = appendColumns(appendColumns(b, d.Columns), d.Secrets)
	b = bin.AppendUvarint(b, uint64(len(d.claims)))
	for _, c := range d.claims {
		b = binary.BigEndian.AppendUint64(bin.AppendString(b, c.path), c.number)
	}
	return b
}

// Decode decodes a document's row, or the Data of a [Save]'s result. The document does not alias b.
func Decode(id string, b []byte) (*Document, error) {
	r := bin.NewReader(b)
	kernel.CheckVersion(r, rowVersion)
	d := &Document{ID: id, Created: int64(r.Uvarint()), Updated: int64(r.Uvarint()), Version: r.Uvarint()}
	d.Columns, d.Secrets = readColumns(r), readColumns(r)
	for range r.Count(maxUnique) {
		d.claims = append(d.claims, heldClaim{r.String(), r.Uint64()})
	}
	return d, kernel.CloseRow(r, "document")
}

func appendColumns(b []byte, columns []Column) []byte {
	b = bin.AppendUvarint(b, uint64(len(columns)))
	for _, c := range columns {
		b = bin.AppendString(bin.AppendString(b, c.Name), c.Value)
	}
	return b
}

func readColumns(r *bin.Reader) []Column {
	var columns []Column
	for range r.Count(maxColumns) {
		columns = append(columns, Column{Name: r.String(), Value: slices.Clone(r.Bytes())})
	}
	return columns
}

func find(columns []Column, name string) (int, bool) {
	return slices.BinarySearchFunc(columns, name, func(c Column, name string) int { return strings.Compare(c.Name, name) })
}

// Column returns the value of a column, or nil if there is none.
func (d *Document) Column(name string) []byte {
	if i, ok := find(d.Columns, name); ok {
		return d.Columns[i].Value
	}
	return nil
}

// IndexKeyPrefix marks a secret as a key of a unique index, since format level 15. No column name begins with it. Such
// a name can be used as a path in [Save.Unique], and the unique text is then the secret's value. Nodes derive these
// secrets themselves, so a save may set them for any caller.
const IndexKeyPrefix = "$"

// IsIndexKey reports whether a path, or the name of a secret, is a key of a unique index.
func IsIndexKey(name string) bool { return strings.HasPrefix(name, IndexKeyPrefix) }

// text returns the string at a path, or "" if there is none.
func (d *Document) text(path string) string {
	if i, ok := find(d.Secrets, path); ok && IsIndexKey(path) {
		return string(d.Secrets[i].Value)
	}
	keys := strings.Split(path, ".")
	column := d.Column(keys[0])
	if column == nil {
		return ""
	}
	value, err := jsonop.Decode(column)
	if err != nil {
		return ""
	}
	value, _ = jsonop.Get(value, keys[1:])
	text, _ := value.(string)
	return text
}

func (d *Document) claim(path string) *heldClaim {
	i, ok := slices.BinarySearchFunc(d.claims, path, func(c heldClaim, path string) int { return strings.Compare(c.path, path) })
	if !ok {
		return nil
	}
	return &d.claims[i]
}

// lists reports whether the document lists a claim number.
func (d *Document) lists(number uint64) bool {
	return d != nil && slices.ContainsFunc(d.claims, func(c heldClaim) bool { return c.number == number })
}

func load(r kernel.Reader, key Key) *Document {
	b := r.Get(key.row())
	if b == nil {
		return nil
	}
	d, err := Decode(key.ID, b)
	if err != nil {
		r.Fail(err)
		return nil
	}
	return d
}

// InRow decodes the document in a store row. It returns nil unless the row is a document of one of the given classes.
func InRow(key, value []byte, classes ...string) (Key, *Document) {
	k, ok := KeyOfRow(key)
	if !ok || !slices.Contains(classes, k.Class) {
		return Key{}, nil
	}
	d, _ := Decode(k.ID, value) // a malformed row yields a partly decoded document
	return k, d
}
