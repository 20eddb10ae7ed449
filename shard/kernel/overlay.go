package kernel

import (
	"bytes"
	"slices"

	"github.com/cespare/xxhash/v2"

	"github.com/quorate/quorate/wire"
)

// overlay is the rows that a batch has written so far.
//
// Writes are only listed: a send reads nothing that is not cached. The first read
// puts them into a hash table, because nearly all reads of apply are of one key. Only
// when something is scanned the rows are chained by (slot, table), and those
// that the scan needs are sorted. (An indexed batch would sort every write.)
//
// One overlay serves all batches: its memory is used again.
type overlay struct {
	table   []uint32       // a row's number + 1, at the place of its key's hash or the next free one; 0: free
	rows    [][]overlayRow // in chunks, so that a row stays where it is
	count   int            // of rows
	hashed  int            // rows that the table knows, or that were merged into earlier ones
	tables  [256]bool      // that have a row; most reads are of the others
	heads   map[uint32]*overlayRow
	indexed int        // rows chained in heads, by slot and table, the newest first
	cuts    []keyRange // range deletions in the batch
	arena   arena      // of keys and values
	bytes   int        // of all writes
	sorted  []placed   // one for each row, until inOrder
	spare   []placed   // scratch of inOrder
}

// overlayRow is a row that the batch wrote, or deleted: then value is nil.
type overlayRow struct {
	key   []byte // nil: merged into an earlier row of the key
	value []byte
	hash  uint64
	next  *overlayRow // another row of the slot and table
}

type keyRange struct{ lo, hi []byte }

const (
	overlayChunk = 64

	// keptRows is how many rows' memory is kept for the next batch.
	keptRows = 16384

	// writeBytes is about what a write takes beside its key and value.
	writeBytes = 16
)

// large tells whether so many bytes were written, or more was written or read than memory is kept for.
func (o *overlay) large(limit int) bool {
	return o.bytes >= limit || o.count >= keptRows/2 || o.arena.used > max(keptChunks, 2*limit/arenaChunk)
}

func newOverlay() overlay {
	return overlay{table: make([]uint32, 4*overlayChunk), heads: map[uint32]*overlayRow{}}
}

func (o *overlay) at(i int) *overlayRow { return &o.rows[i/overlayChunk][i%overlayChunk] }

// place is where a key's row is in the table, or would be.
func (o *overlay) place(key []byte, hash uint64) uint64 {
	mask := uint64(len(o.table) - 1)
	at := hash & mask
	for ; o.table[at] != 0; at = (at + 1) & mask {
		if r := o.at(int(o.table[at]) - 1); r.hash == hash && bytes.Equal(r.key, key) {
			break
		}
	}
	return at
}

// find returns the row of a key, or nil.
func (o *overlay) find(key []byte) *overlayRow {
	if !o.tables[KeyTable(key)] {
		return nil
	}
	o.hash()
	if n := o.table[o.place(key, xxhash.Sum64(key))]; n != 0 {
		return o.at(int(n) - 1)
	}
	return nil
}

// put notes a row that is written. It keeps neither key nor value.
func (o *overlay) put(key, value []byte) {
	o.bytes += len(key) + len(value) + writeBytes
	o.add(key, o.arena.keep(value))
}

// delete notes a row that is deleted.
func (o *overlay) delete(key []byte) {
	o.bytes += len(key) + writeBytes
	o.add(key, nil)
}

// add lists a row, whether its key has one or not.
func (o *overlay) add(key, value []byte) {
	if o.count == len(o.rows)*overlayChunk {
		o.rows = append(o.rows, make([]overlayRow, overlayChunk))
	}
	*o.at(o.count) = overlayRow{key: o.arena.keep(key), value: value}
	o.sorted = append(o.sorted, placed(slotTable(key))<<32|placed(o.count))
	o.tables[KeyTable(key)] = true
	o.count++
}

// hash puts the rows that were only listed into the table.
func (o *overlay) hash() {
	for ; o.hashed < o.count; o.hashed++ {
		if 4*o.hashed >= len(o.table) {
			o.grow()
		}
		r := o.at(o.hashed)
		r.hash = xxhash.Sum64(r.key)
		at := o.place(r.key, r.hash)
		if n := o.table[at]; n != 0 {
			o.at(int(n)-1).value, r.key = r.value, nil
			continue
		}
		o.table[at] = uint32(o.hashed) + 1
	}
}

func (o *overlay) grow() {
	o.table = make([]uint32, 2*len(o.table))
	for i := range o.hashed {
		if r := o.at(i); r.key != nil {
			o.table[o.place(r.key, r.hash)] = uint32(i) + 1
		}
	}
}

func slotTable(key []byte) uint32 {
	return uint32(key[0])<<16 | uint32(key[1])<<8 | uint32(key[2])
}

// cut tells whether the batch deleted the store's row of the key in a range.
func (o *overlay) cut(key []byte) bool {
	for _, c := range o.cuts {
		if bytes.Compare(c.lo, key) <= 0 && bytes.Compare(key, c.hi) < 0 {
			return true
		}
	}
	return false
}

// cutsInto tells whether the batch deleted a range that overlaps [lo, hi).
func (o *overlay) cutsInto(lo, hi []byte) bool {
	return slices.ContainsFunc(o.cuts, func(c keyRange) bool { return bytes.Compare(c.lo, hi) < 0 && bytes.Compare(lo, c.hi) < 0 })
}

// cutOut notes that the batch deletes the rows in [lo, hi), which are of one
// slot and table.
func (o *overlay) cutOut(lo, hi []byte) {
	o.bytes += len(lo) + len(hi) + writeBytes
	for _, r := range o.written(lo, hi) {
		r.value = nil
	}
	o.cuts = append(o.cuts, keyRange{lo: bytes.Clone(lo), hi: bytes.Clone(hi)})
}

// written returns the batch's own rows in [lo, hi), deleted ones too, in order.
// Both ends are of one slot and table.
func (o *overlay) written(lo, hi []byte) []*overlayRow {
	if !o.tables[KeyTable(lo)] {
		return nil
	}
	o.hash()
	for ; o.indexed < o.count; o.indexed++ {
		if r := o.at(o.indexed); r.key != nil {
			at := slotTable(r.key)
			r.next, o.heads[at] = o.heads[at], r
		}
	}
	var own []*overlayRow
	for r := o.heads[slotTable(lo)]; r != nil; r = r.next {
		if bytes.Compare(r.key, lo) >= 0 && bytes.Compare(r.key, hi) < 0 {
			own = append(own, r)
		}
	}
	slices.SortFunc(own, func(a, b *overlayRow) int { return bytes.Compare(a.key, b.key) })
	return own
}

// slots returns the slots of a range that the batch has written to, in no order.
func (o *overlay) slots(of wire.SlotRange) (written []wire.Slot) {
	for _, p := range o.sorted {
		if slot := p.slot(); of.Contains(slot) {
			written = append(written, slot)
		}
	}
	return written
}

// clear drops what the overlay holds of a batch. Keys and values that it gave
// out are not valid any more.
func (o *overlay) clear() {
	if o.count > keptRows {
		*o = newOverlay()
		return
	}
	o.clearIndexes()
	clear(o.tables[:])
	o.sorted, o.cuts = o.sorted[:0], o.cuts[:0]
	o.count, o.hashed, o.indexed, o.bytes = 0, 0, 0, 0
	if o.arena.clear() {
		for _, rows := range o.rows {
			clear(rows) // or they would keep the dropped chunks alive
		}
	}
}

// clearIndexes takes time for the rows of this batch, not for the size that an earlier one has left.
func (o *overlay) clearIndexes() {
	if o.hashed >= fewRows {
		clear(o.table)
		clear(o.heads)
		return
	}
	for i := o.hashed - 1; i >= 0; i-- { // the newest first, because its probe passes older rows
		if r := o.at(i); r.key != nil {
			o.table[o.place(r.key, r.hash)] = 0
			delete(o.heads, slotTable(r.key))
		}
	}
}

// arena holds bytes that are dropped together. It keeps the memory that its recent batches needed.
// If it kept that of the largest ever, each replica's memory would rise with its uptime.
type arena struct {
	chunks [][]byte
	used   int // chunks in use; the last of them is being filled

	batches, peak int // since the last trim, and the most chunks that they used
}

const (
	arenaChunk = 16 << 10
	keptChunks = 48 // whose memory is kept by clear, at most
	trimAfter  = 64 // batches
)

// keep copies a value into the arena. The copy is never nil.
func (a *arena) keep(value []byte) []byte {
	if a.used == 0 || len(a.chunks[a.used-1])+len(value) > cap(a.chunks[a.used-1]) {
		a.next(len(value))
	}
	last := &a.chunks[a.used-1]
	n := len(*last)
	*last = append(*last, value...)
	return (*last)[n:len(*last):len(*last)]
}

// next begins another chunk, with room for so many bytes.
func (a *arena) next(size int) {
	if a.used == len(a.chunks) {
		a.chunks = append(a.chunks, nil)
	}
	if cap(a.chunks[a.used]) < max(size, 1) {
		a.chunks[a.used] = make([]byte, 0, max(arenaChunk, size))
	}
	a.used++
	a.peak = max(a.peak, a.used)
}

// arenaEnd is how far an arena is filled.
type arenaEnd struct{ chunks, lastBytes int }

func (a *arena) end() arenaEnd {
	if a.used == 0 {
		return arenaEnd{}
	}
	return arenaEnd{a.used, len(a.chunks[a.used-1])}
}

// truncate drops what was kept after an earlier end.
func (a *arena) truncate(e arenaEnd) {
	for ; a.used > e.chunks; a.used-- {
		a.chunks[a.used-1] = a.chunks[a.used-1][:0]
	}
	if a.used > 0 {
		a.chunks[a.used-1] = a.chunks[a.used-1][:e.lastBytes]
	}
}

// clear ends a batch, and reports whether the arena has fewer chunks now.
func (a *arena) clear() (trimmed bool) {
	keep := keptChunks
	if a.batches++; a.batches == trimAfter {
		keep, a.batches, a.peak = min(keep, a.peak), 0, 0
	}
	if trimmed = len(a.chunks) > keep; trimmed {
		a.chunks = slices.Delete(a.chunks, keep, len(a.chunks))
	}
	for i := range a.chunks {
		if cap(a.chunks[i]) > arenaChunk {
			a.chunks[i] = nil
			continue
		}
		a.chunks[i] = a.chunks[i][:0]
	}
	a.used = 0
	return trimmed
}
