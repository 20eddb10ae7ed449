package state

import (
	"fmt"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// A user's state in the source, such as a membership, a role or a ban, is imported only once, and a marker row records
// that it was. So later changes made here survive any number of repeated imports.

// importMarker is a decoded marker row.
type broughtNote struct {
	user  wire.UserID
	added bool // the import added the user to the set; false if they were already in it

	origin ImportOrigin // the origin of the user's entry in a source list; may be zero
}

// markerWithOrigin is the version of a marker that has an origin after its first field.
const markerWithOrigin = 2

func (n *broughtNote) fields(f *form) { f.of(&n.added, &n.origin) }

func appendMarker(b []byte, n broughtNote) []byte {
	if n.origin == (ImportOrigin{}) {
		return appendBrought(b, n.added)
	}
	return appendForm(append(b, markerWithOrigin), &n)
}

func decodeMarker(b []byte) (n broughtNote, err error) {
	if len(b) == 0 || b[0] != markerWithOrigin {
		n.added, err = decodeBrought(b)
		return n, err
	}
	in := bin.NewReader(b[1:])
	readForm(in, &n)
	return n, kernel.CloseRow(in, "import marker")
}

func readMarker(r kernel.Reader, user wire.UserID, value []byte) broughtNote {
	n, err := decodeMarker(value)
	if err != nil {
		r.Fail(err)
	}
	n.user = user
	return n
}

// loadMarker returns a user's marker. It also reports whether the marker exists, which means that the user is in the
// set's merge base.
func (c *conversation) loadMarker(r kernel.Reader, as ImportedAs, user wire.UserID) (broughtNote, bool) {
	value := r.Get(c.noteKey(as, user))
	if value == nil {
		return broughtNote{user: user}, false
	}
	return readMarker(r, user, value), true
}

func (c roster) writeMarker(as ImportedAs, n broughtNote) {
	c.t.Put(c.noteKey(as, n.user), appendMarker(nil, n))
}

func (c *conversation) noteKey(as ImportedAs, user wire.UserID) []byte {
	return append(append(c.scope.Key(nil, tableBrought), byte(as)), user...)
}

// appendPlainMarker appends a marker without an origin: | version, 1 | added, 1 |.
func appendBrought(b []byte, added bool) []byte { return bin.AppendBool(append(b, 1), added) }

func decodeBrought(b []byte) (added bool, err error) {
	in := bin.NewReader(b)
	kernel.CheckVersion(in, 1)
	added = in.Bool()
	if err := in.Close(); err != nil {
		return false, fmt.Errorf("decode what was brought in: %w", err)
	}
	return added, nil
}

func (c roster) note(as ImportedAs, user wire.UserID, added bool) {
	c.t.Put(c.noteKey(as, user), appendBrought(nil, added))
}

func (c roster) noted(as ImportedAs, user wire.UserID) bool {
	return c.t.Get(c.noteKey(as, user)) != nil
}

func (c roster) forget(as ImportedAs, user wire.UserID) { c.t.Delete(c.noteKey(as, user)) }

// markers returns a set's markers for the users in (after, upto]. An empty bound is open.
func (c roster) notes(as ImportedAs, after, upto wire.UserID) (all []broughtNote) {
	prefix := c.noteKey(as, "")
	begin, end := prefix, kernel.PrefixEnd(prefix)
	if after != "" {
		begin = append(c.noteKey(as, after), 0)
	}
	if upto != "" {
		end = append(c.noteKey(as, upto), 0)
	}
	c.t.Scan(begin, end, func(key, value []byte) bool {
		all = append(all, readMarker(c.t, wire.UserID(key[len(prefix):]), value))
		return true
	})
	return all
}
