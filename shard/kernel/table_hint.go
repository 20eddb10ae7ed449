package kernel

import "math"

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
}

// FilterPart is the beginning of a key. The filter answers for a point read, and for a scan among the keys
// that share this beginning.
type FilterPart uint8

// The parts.
const (
	FilterNone    FilterPart = iota
	FilterKey                // all of it; for point reads only
	FilterSubject            // up to the root
	FilterName               // up to the id after the root, as in [Scope.NameNumber]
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

// TableHints has the hint of each table.
type TableHints [256]TableHint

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
