package kernel

import (
	"bytes"

	"github.com/google/btree"
)

// mirror is an ordered in-memory copy of some rows of a table. Outbox rows and most timers are short-lived, and finding
// them in the store would take a scan of each of its levels.
type mirror struct {
	rows  mirrorTree
	bytes int
}

// mirrorTree holds a btree without naming its type, for the reason given at [store].
type mirrorTree struct{ tree any }

func rowsOf(m *mirror) *btree.BTreeG[mirrorRow] { return m.rows.tree.(*btree.BTreeG[mirrorRow]) }

type mirrorRow struct{ key, value []byte }

const (
	// maxMirrorBytes limits a mirror to about 20,000 rows. The rest of a larger backlog is read from the store.
	maxMirrorBytes = 4 << 20
	mirrorRowBytes = 80 // overhead per row
)

func (r mirrorRow) size() int { return len(r.key) + len(r.value) + mirrorRowBytes }

// newMirror returns a mirror that is ordered by key[from:], and then by the whole key.
func newMirror(from int) mirror {
	const degree = 8
	return mirror{rows: mirrorTree{btree.NewG(degree, func(a, b mirrorRow) bool {
		if order := bytes.Compare(a.key[from:], b.key[from:]); order != 0 {
			return order < 0
		}
		return bytes.Compare(a.key, b.key) < 0
	})}}
}

// get returns a row's value, or nil if the mirror lacks the row. The mirror never modifies the returned bytes.
func (m *mirror) get(key []byte) []byte {
	r, _ := rowsOf(m).Get(mirrorRow{key: key})
	return r.value
}

// put stores a copy of a row, and reports whether the row fit. If the row did not fit, any older value of the key is
// dropped.
func (m *mirror) put(key, value []byte) bool {
	if m.bytes+(mirrorRow{key, value}).size() > maxMirrorBytes {
		m.delete(key)
		return false
	}
	both := append(append(make([]byte, 0, len(key)+len(value)), key...), value...)
	r := mirrorRow{both[:len(key):len(key)], both[len(key):]}
	if old, ok := rowsOf(m).ReplaceOrInsert(r); ok {
		m.bytes -= old.size()
	}
	m.bytes += r.size()
	return true
}

func (m *mirror) delete(key []byte) {
	if old, ok := rowsOf(m).Delete(mirrorRow{key: key}); ok {
		m.bytes -= old.size()
	}
}
