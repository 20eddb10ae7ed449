package kernel

import (
	"bytes"
	"math"
)

// TableHint says how the rows of a table are read. It changes only what is asked of the store.
type TableHint struct {
	// Cached rows are small and read again and again. They are kept in the [PackedCache].
	Cached bool
	// Recent rows are mostly read soon after they were written. A point read stops at the newest level that has one.
	Recent bool
	// Filter is the part of each key that is entered into the [KeyFilter].
	Filter FilterPart
	// Tail is for a table that is scanned backwards for a few small rows. The last rows among those with
	// one Filter part are kept in the [PackedCache]. It excludes Cached.
	Tail bool
	// Listed is for a table that is read across all slots and often has few rows. Its keys are kept in
	// memory for [View.NextInTable].
	Listed bool
	// Latest keeps the last written row of each subject in the [PackedCache]. It excludes Cached and Tail.
	Latest bool
	// Kinds is for a cached and filtered table whose keys have a kind of row after the root. A kind's hint
	// replaces the table's if it has [FilterKind].
	Kinds *TableHints
}

// alsoFiltersKey reports whether the filter has whole keys beside their Filter part.
func (h *TableHint) alsoFiltersKey() bool { return h.Filter == FilterKind && h.Cached }

// FilterPart is the beginning of a key. The filter answers for a point read, and for a scan among the keys
// that share this beginning.
type FilterPart uint8

// The parts.
const (
	FilterNone    FilterPart = iota
	FilterKey                // all of it; for point reads only
	FilterSubject            // up to the root
	FilterName               // up to the id after the root, as in [Scope.NameNumber]
	FilterKind               // up to the byte after the root; of Cached rows, also all of it
	filterRing               // up to the client instance after the root
)

// of returns the part of a key, or nil if the key is shorter.
func (p FilterPart) of(key []byte) []byte {
	const instanceBytes = len(Token{}.Instance)
	var ids, fixed int
	switch p {
	case FilterNone:
		return nil
	case FilterKey:
		return key
	case FilterSubject:
		ids = 2
	case FilterName:
		ids = 3
	case FilterKind:
		ids, fixed = 2, 1
	case filterRing:
		ids, fixed = 2, instanceBytes
	}
	end := 3
	for range ids {
		if end >= len(key) {
			return nil
		}
		end += 1 + int(key[end])
	}
	if end += fixed; end > len(key) {
		return nil
	}
	return key[:end]
}

// shared returns the part that all keys in [lo, hi) have, or nil.
func (p FilterPart) shared(lo, hi []byte) []byte {
	if part := p.of(lo); p != FilterKey && part != nil && (bytes.HasPrefix(hi, part) || isPrefixEnd(hi, part)) {
		return part
	}
	return nil
}

// TableHints has the hint of each table.
type TableHints [256]TableHint

// of returns the hint for a key.
func (h *TableHints) of(key []byte) *TableHint {
	hint := &h[KeyTable(key)]
	if hint.Kinds != nil {
		if part := FilterKind.of(key); part != nil && hint.Kinds[part[len(part)-1]].Filter == FilterKind {
			return &hint.Kinds[part[len(part)-1]]
		}
	}
	return hint
}

// withKernelTables returns a copy that also has the hints of the rows that the kernel writes.
func (h *TableHints) withKernelTables(answers []Answers) *TableHints {
	var all TableHints
	if h != nil {
		all = *h
	}
	for _, a := range answers {
		all[a.Native] = TableHint{Filter: filterRing}
	}
	all[tableOutbox] = TableHint{Recent: true, Filter: FilterKey} // for a backlog that exceeds the mirror
	all[tableTimer] = TableHint{Recent: true}
	return &all
}

// nextFiltered returns the first key after a key's table in which there is something to filter.
func (h *TableHints) nextFiltered(key []byte) []byte {
	for table := int(KeyTable(key)) + 1; table < len(h); table++ {
		if h[table].Filter != FilterNone {
			return AppendTable(nil, KeySlot(key), byte(table))
		}
	}
	return AppendTable(nil, KeySlot(key), math.MaxUint8) // no table has this byte
}
