package kernel

import (
	"fmt"

	"github.com/cespare/xxhash/v2"

	"github.com/quorate/quorate/internal/optional"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// A Decoder decodes commands, one after the other, as apply does. The header, and the
// commands that the subjects use again, are valid only until the next one; ids
// that came before are the strings of before.
type Decoder struct {
	fresh    func(Kind) Command
	in       bin.Reader
	names    Names
	commands [][]byte // scratch: of one entry
	header   Header
}

// NewDecoder returns a decoder; fresh returns an empty command of a kind, or nil.
func NewDecoder(fresh func(Kind) Command) *Decoder {
	return &Decoder{fresh: fresh, names: Names{kept: make([]string, keptNames)}}
}

// entry is DecodeEntry; the commands are valid until the next entry.
func (d *Decoder) entry(b []byte) (stampMillis int64, commands [][]byte, err error) {
	clear(d.commands)
	stampMillis, d.commands, err = decodeEntry(&d.in, d.commands[:0], b)
	return stampMillis, d.commands, err
}

// Command reads what [EncodeCommand] wrote.
func (d *Decoder) Command(b []byte) (*Header, Command, error) {
	in := &d.in
	in.Reset(b)
	kind := OpenCommand(in)
	c := d.fresh(kind)
	if in.Err() == nil && c == nil {
		return nil, nil, fmt.Errorf("decode a command: %s is not known", kind)
	}
	d.header = ReadHeader(in, &d.names)
	if in.Err() == nil {
		if often, ok := c.(optional.Frequent[bin.Reader, Names]); ok {
			often.DecodeWith(in, &d.names)
		} else {
			c.Decode(in)
		}
	}
	if err := in.Close(); err != nil {
		return nil, nil, fmt.Errorf("decode a command, %s: %w", kind, err)
	}
	return &d.header, c, nil
}

// Names makes the strings of what is decoded. Its zero value makes new ones.
type Names struct {
	kept []string // one at the place of each's hash: what comes again is not allocated again

	None bool // no strings are wanted: what is decoded is only checked
}

// keptNames is how many strings a decoder keeps.
const keptNames = 1024

// Of returns some bytes as a string.
func (n *Names) Of(b []byte) string {
	switch {
	case n.None, len(b) == 0:
		return ""
	case len(n.kept) == 0 || len(b) > wire.MaxIDBytes:
		return string(b)
	}
	kept := &n.kept[xxhash.Sum64(b)%uint64(len(n.kept))]
	if *kept != string(b) {
		*kept = string(b)
	}
	return *kept
}

// ReadName is ReadID with the strings of names.
func ReadName[S ~string](in *bin.Reader, n *Names) S {
	b := in.Bytes()
	if len(b) > wire.MaxIDBytes {
		in.Fail(fmt.Errorf("%w: an id of %d bytes", bin.ErrRange, len(b)))
		return ""
	}
	return S(n.Of(b))
}
