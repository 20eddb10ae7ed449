package state

import (
	"bytes"
	"fmt"
	"sync"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// form writes a durable form or reads it, by one list of its fields: so the two cannot
// differ. Numbers are varints, and texts and lists have their length before them. What is
// read shares nothing with the input.
type fieldCodec struct {
	in  *bin.Reader // nil: it writes
	out []byte

	extended bool // it includes the fields of the second version of [extendable] rows
	nested   bool // and those of the third version of [nestable] rows
}

// extendable is a row whose second version has more fields. Without them it keeps the first version.
type extendable interface{ isExtended() bool }

var _ = []extendable{
	(*Call)(nil), (*Card)(nil), (*ChatRow)(nil), (*chatList)(nil), (*chatNote)(nil), (*MergedMessage)(nil),
	(*blockMarker)(nil), (*replacedRow)(nil), (*Stream)(nil), (*ThreadCursor)(nil), (*topicRow)(nil),
}

// nestable is a row whose third version has the counts of threads and topics. They are zero below format level 18.
type nestable interface{ hasNested() bool }

var _ = []nestable{(*ChatRow)(nil), (*Totals)(nil), (*chatList)(nil), (*chatNote)(nil), (*StoredChat)(nil), (*ChatUpdate)(nil)}

// formed has a durable form: fields names its fields in their order.
type encodable interface{ fields(f *fieldCodec) }

func appendFields(b []byte, v encodable) []byte {
	f := newCodec()
	defer f.release()
	f.out = b
	v.fields(&f.fieldCodec)
	return f.out
}

func readFields(in *bin.Reader, v encodable) {
	f := newCodec()
	defer f.release()
	f.reader, f.in = *in, &f.reader
	v.fields(&f.fieldCodec)
	*in = f.reader
}

// rowForm is a form with its reader. It escapes through [formed], and a message takes dozens, so they are reused.
type pooledCodec struct {
	fieldCodec
	reader bin.Reader
}

//nolint:gochecknoglobals // a pool of zero values
var codecPool = sync.Pool{New: func() any { return new(pooledCodec) }}

func newCodec() *pooledCodec { return codecPool.Get().(*pooledCodec) }

func (f *pooledCodec) release() {
	*f = pooledCodec{}
	codecPool.Put(f)
}

// encodeRow returns | version, 1 | fields |.
func encodeRow(v encodable) []byte {
	const usualBytes = 64
	return appendRow(make([]byte, 0, usualBytes), v)
}

func appendRow(b []byte, v encodable) []byte {
	f := newCodec()
	defer f.release()
	f.out = append(b, 1)
	if e, ok := v.(extendable); ok && e.isExtended() {
		f.out[len(b)], f.extended = 2, true
	}
	if n, ok := v.(nestable); ok && n.hasNested() {
		f.out[len(b)], f.extended, f.nested = 3, true, true
	}
	v.fields(&f.fieldCodec)
	return f.out
}

func decodeRow(b []byte, v encodable) error {
	f := newCodec()
	defer f.release()
	f.reader = *bin.NewReader(b)
	f.in = &f.reader
	switch v.(type) {
	case nestable:
		version := kernel.ReadVersion(f.in, 3)
		f.extended, f.nested = version >= 2, version == 3
	case extendable:
		f.extended = kernel.ReadVersion(f.in, 2) == 2
	default:
		kernel.CheckVersion(f.in, 1)
	}
	if v.fields(&f.fieldCodec); f.in.Close() == nil {
		return nil
	}
	return kernel.CloseRow(f.in, fmt.Sprintf("%T", v))
}

// readRow decodes a value, and tells whether that went well.
func readRow(r kernel.Reader, b []byte, v encodable) bool {
	err := decodeRow(b, v)
	if err != nil {
		r.Fail(err)
	}
	return err == nil
}

// loadRow reads a row, and tells whether there is one.
func loadRow(r kernel.Reader, key []byte, v encodable) bool {
	b := getRow(r, key)
	return b != nil && readRow(r, b, v)
}

// of reads or writes the fields that are pointed to.
//
//nolint:gocyclo // a flat table
func (f *fieldCodec) values(fields ...any) {
	for _, field := range fields {
		switch v := field.(type) {
		case *string:
			customField(f, v, bin.AppendString, (*bin.Reader).String)
		case *[]byte:
			customField(f, v, bin.AppendString, readBytes)
		case *wire.UserID:
			idField(f, v)
		case *wire.ConversationID:
			idField(f, v)
		case *wire.AppID:
			idField(f, v)
		case *wire.MessageID:
			idField(f, v)
		case *bool:
			customField(f, v, bin.AppendBool, (*bin.Reader).Bool)
		case *int64:
			customField(f, v, bin.AppendVarint, (*bin.Reader).Varint)
		case *uint64:
			uintField(f, v)
		case *uint32:
			uintField(f, v)
		case *wire.Seq:
			uintField(f, v)
		case *wire.Offset:
			uintField(f, v)
		case *[]Property:
			customField(f, v, appendProperties, readProperties)
		case **string:
			nullableField(f, v)
		case **int64:
			nullableField(f, v)
		case encodable:
			v.fields(f)
		default:
			panic(fmt.Sprintf("bug: a %T has no durable form", field))
		}
	}
}

func customField[T any](f *fieldCodec, v *T, write func([]byte, T) []byte, read func(*bin.Reader) T) {
	if f.in == nil {
		f.out = write(f.out, *v)
	} else {
		*v = read(f.in)
	}
}

func readBytes(in *bin.Reader) []byte {
	if b := in.Bytes(); len(b) > 0 {
		return bytes.Clone(b)
	}
	return nil
}

// short is a text of at most 64 bytes, which may stand in a key.
func idField[S ~string](f *fieldCodec, v *S) { customField(f, v, bin.AppendString, kernel.ReadID) }

// unsigned is any number without a sign.
func uintField[T ~uint8 | ~uint32 | ~uint64](f *fieldCodec, v *T) {
	if f.in == nil {
		f.out = bin.AppendUvarint(f.out, uint64(*v))
		return
	}
	n := f.in.Uvarint()
	if *v = T(n); uint64(*v) != n {
		f.in.Fail(fmt.Errorf("%w: %d in a %T", bin.ErrRange, n, *v))
	}
}

// below is a number of which only those below an end are known.
func enumField[T ~uint8 | ~uint32](f *fieldCodec, v *T, end T) {
	if uintField(f, v); f.in != nil && *v >= end {
		f.in.Fail(fmt.Errorf("%w: %T %d", bin.ErrRange, *v, *v))
	}
}

// flags is a number with a bit for each flag, the first one lowest. A single flag has the form of a bool, so a
// later format level can add flags to one without a new version.
func (f *fieldCodec) flags(flags ...*bool) {
	var bits uint32
	for i, flag := range flags {
		if *flag {
			bits |= 1 << i
		}
	}
	if enumField(f, &bits, 1<<len(flags)); f.in != nil {
		for i, flag := range flags {
			*flag = bits>>i&1 != 0
		}
	}
}

// hasTail reports whether fields that a later format level has added to the end of a command are there.
// They are written only if they are set.
func (f *fieldCodec) hasTail(set bool) bool {
	if f.in != nil {
		return f.in.Len() > 0
	}
	return set
}

// flag writes a boolean that is no field and returns it, or reads one.
func (f *fieldCodec) flag(set bool) bool {
	if f.in != nil {
		return f.in.Bool()
	}
	f.out = bin.AppendBool(f.out, set)
	return set
}

// maybe is | whether it is there, 1 | it |.
func nullableField[T any](f *fieldCodec, v **T) {
	if !f.flag(*v != nil) {
		return
	}
	if f.in != nil {
		*v = new(T)
	}
	f.values(*v)
}

// several is | count | element ... |, of at most [kernel.MaxListed].
func listField[T any](f *fieldCodec, v *[]T) {
	if f.in == nil {
		f.out = bin.AppendUvarint(f.out, uint64(len(*v)))
	} else if n := f.in.Count(kernel.MaxListed); n > 0 {
		*v = make([]T, n)
	}
	for i := range *v {
		f.values(&(*v)[i])
	}
}

// scanAfter calls f with what follows a prefix in the keys that have it, and with their
// values, from behind a name on; empty: from the first.
func scanAfter[S ~string](r kernel.Reader, prefix []byte, after S, f func(rest S, value []byte) bool) {
	lo := prefix
	if after != "" {
		lo = append(append(bytes.Clone(prefix), after...), 0)
	}
	r.Scan(lo, kernel.PrefixEnd(prefix), func(key, value []byte) bool { return f(S(key[len(prefix):]), value) })
}

// countRows counts the rows with a prefix, up to a limit.
func countRows(r kernel.Reader, prefix []byte, limit int) (n int) {
	r.Scan(prefix, kernel.PrefixEnd(prefix), func(_, _ []byte) bool {
		n++
		return n < limit
	})
	return n
}

// deleteAll removes the rows with a prefix. Without such rows it writes nothing, as a
// program that knows of none.
func deleteAll(t *txn, prefix []byte) { deleteBetween(t, prefix, kernel.PrefixEnd(prefix)) }

// marker is the value of a row whose key says everything.
func marker() []byte { return []byte{1} }
