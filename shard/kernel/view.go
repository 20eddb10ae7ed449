package kernel

import (
	"bytes"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"github.com/quorate/quorate/wire"
)

// Reader is what rows are read through: a [View] in queries, the [Txn] in
// apply. Its error is remembered and reported once at the end, so that a reader
// of rows does not branch after each one; after an error everything is absent.
type Reader interface {
	// Get returns the row's value, or nil when there is none. The value must
	// not be changed, and in apply it is valid only until the batch is
	// committed: what is decoded from it shares nothing with it.
	Get(key []byte) []byte
	// Scan calls f with the rows in [lo, hi) in order, until it returns false.
	// Key and value are valid only during the call. f must not write: whether the
	// scan then sees that would depend on where a replica's batch began.
	Scan(lo, hi []byte, f func(key, value []byte) bool)
	// ScanBack is Scan from the other end.
	ScanBack(lo, hi []byte, f func(key, value []byte) bool)
	// Fail remembers the first error.
	Fail(err error)
	// Failed returns the error.
	Failed() error
	// Now is the time that decides what is past its time.
	Now() int64
}

// Source is where queries read. Each reads the rows of one applied index; any
// goroutine may ask.
type Source struct {
	store      store
	slots      wire.SlotRange
	start, end []byte
	recordKey  []byte
	settle     func() (applied uint64, err error) // hands the store what was applied
	peek       func(func(Reader)) (bool, error)   // see [Core.peekGathered]; nil: the shard is not open
	shared     atomic.Pointer[rowMemory]          // of the last commit; nil: the shard is not open

	rowsRead, rowsWritten atomic.Uint64
}

func newSource(db *pebble.DB, slots wire.SlotRange) *Source {
	start, end := Bounds(slots)
	return &Source{store: store{db}, slots: slots, start: start, end: end, recordKey: RecordKey(slots)}
}

// ViewOf opens a view of a shard that is not open.
func ViewOf(db *pebble.DB, slots wire.SlotRange) (*View, error) {
	return newSource(db, slots).open()
}

// Slots returns the shard's slots.
func (s *Source) Slots() wire.SlotRange { return s.slots }

// RowCounts returns how many rows apply and queries have read, and apply has written or deleted. A row
// that is looked up in the store counts twice, and one that a cache of decoded rows has does not count.
func (s *Source) RowCounts() (read, written uint64) { return s.rowsRead.Load(), s.rowsWritten.Load() }

// End returns the first key after the shard's.
func (s *Source) End() []byte { return s.end }

// View reads the rows as they were when it was made. It is one Pebble iterator,
// not a Pebble snapshot: an iterator keeps the files it began with, while an
// excise empties open snapshots.
type View struct {
	source *Source
	it     iterator
	seeks  bool       // see [View.rows]
	lo, hi []byte     // the iterator's bounds: the shard
	memory *rowMemory // nil: there is none for this record
	record Record
	scans  int    // under way: they narrow the bounds, so a point read may miss its row
	reads  uint64 // of rows
	pace   func() error
	err    error
}

// Pace has the view call wait before each seek, and fail with its error. It is for a pass over a
// whole shard, so the view also stops caching what it reads.
func (v *View) Pace(wait func() error) { v.pace = wait }

// View opens a view of the whole shard, which must be closed. Its record and its
// rows belong together.
//
// A view may be older than what the store was handed: Pebble can flush a memtable
// with a batch that is not yet visible, and drop the rows that this one replaces;
// until it becomes visible, an iterator then sees neither. The record is in each
// batch, so it tells, and the view is opened again.
func (s *Source) View() (*View, error) {
	applied, err := s.settle()
	for try := 0; err == nil && try < maxViews; try++ {
		var v *View
		if v, err = s.open(); err != nil || v.record.Applied >= applied {
			return v, err
		}
		err = v.it.Close()
		time.Sleep(viewPause)
	}
	if err == nil {
		err = fmt.Errorf("the state is at entry %d, and its rows do not show it", applied)
	}
	return nil, err
}

// A view that is too old is opened again, so often and after such a pause. What
// it waits for takes another goroutine a few instructions, once it runs.
const (
	maxViews  = 1000
	viewPause = time.Millisecond
)

// open makes a view and finds its record. Every level of the store has a version of the record, and an
// iterator would read them all, while a point read stops at the first. So if the record is the same before
// and after the iterator is made, that is taken as the iterator's.
func (s *Source) open() (*View, error) {
	before := s.shared.Load()
	it, err := dbOf(s.store).NewIter(&pebble.IterOptions{LowerBound: s.start, UpperBound: s.end, KeyTypes: pebble.IterKeyTypeRangesOnly})
	if err != nil {
		return nil, fmt.Errorf("open an iterator of the state: %w", err)
	}
	v := &View{source: s, it: it, lo: s.start, hi: s.end}
	if before != nil {
		v.record, err = s.storedRecord()
	}
	if err == nil && (before == nil || !before.describes(&v.record)) {
		v.record = Record{}
		if b := v.Get(s.recordKey); b != nil {
			v.record, err = DecodeRecord(b)
		}
	}
	if v.Fail(err); v.err != nil {
		return nil, errors.Join(v.err, it.Close())
	}
	if m := s.shared.Load(); m != nil && m.describes(&v.record) {
		v.memory = m
	}
	return v, nil
}

// rows returns the iterator, ready to seek. Until then it is one of range keys, of which the store has none.
// That pins the same data, and saves a view that memory answers about 1 KiB for each level of the store.
func (v *View) rows() iterator {
	if v.pace != nil {
		v.Fail(v.pace())
	}
	if !v.seeks {
		v.seeks = true
		v.it.(*pebble.Iterator).SetOptions(&pebble.IterOptions{LowerBound: v.lo, UpperBound: v.hi})
	}
	return v.it
}

// storedRecord reads the newest record in the store; the zero record if there is none.
func (s *Source) storedRecord() (r Record, _ error) {
	b, closer, err := dbOf(s.store).Get(s.recordKey)
	if errors.Is(err, pebble.ErrNotFound) {
		return Record{}, nil
	}
	if err == nil {
		r, err = DecodeRecord(b)
		err = errors.Join(err, closer.Close())
	}
	if err != nil {
		return Record{}, fmt.Errorf("read the record of slots %s: %w", s.slots, err)
	}
	return r, nil
}

// Close returns the first error of all that was read.
func (v *View) Close() error {
	v.source.rowsRead.Add(v.reads)
	if err := v.it.Close(); err != nil {
		v.Fail(fmt.Errorf("close an iterator of the state: %w", err))
	}
	return v.err
}

// Fail implements [Reader].
func (v *View) Fail(err error) {
	if v.err == nil {
		v.err = err
	}
}

// Failed implements [Reader].
func (v *View) Failed() error { return v.err }

// Now implements [Reader]: it is the time of the last entry.
func (v *View) Now() int64 { return v.record.Stamp }

// Record says at which entry the view is.
func (v *View) Record() Record { return v.record }

// ErrNotHere is the error of a view that was asked for rows of another shard: who has put the
// question together knew the slots from before a split.
var ErrNotHere = errors.New("kernel: the slot is another shard's")

// mayRead reports whether the view has not failed, and fails it if a key is another shard's.
func (v *View) mayRead(key []byte) bool {
	if bytes.Compare(key, v.lo) < 0 || bytes.Compare(key, v.hi) >= 0 {
		v.Fail(ErrNotHere)
	}
	return v.err == nil
}

// Get implements [Reader].
func (v *View) Get(key []byte) []byte {
	v.reads++
	if !v.mayRead(key) {
		return nil
	}
	if v.memory != nil {
		if value, known := v.memory.get(nil, key); known {
			return value
		}
		if v.memory.isUnlisted(key) {
			return nil
		}
		if value, ok := v.getNewest(key); ok {
			v.cache(key, value)
			return value
		}
	}
	var value []byte
	if v.rows().SeekPrefixGE(key) { // asks the Bloom filters first; the prefix of a key is all of it
		value = bytes.Clone(v.value())
	}
	v.check()
	v.cache(key, value)
	return value
}

// cache hands the memory a row that was read from the store.
func (v *View) cache(key, value []byte) {
	if v.err == nil && v.memory != nil && v.scans == 0 && v.pace == nil {
		v.memory.read(key, value)
	}
}

// getNewest reads a [TableHint.Recent] row past the iterator, which would search every level of the store
// for a row that the memtable has. It reports false if the store has moved on from the view's commit,
// and for a sealed shard, whose heirs write its rows under other records.
func (v *View) getNewest(key []byte) (value []byte, ok bool) {
	s := v.source
	if !v.memory.hints[KeyTable(key)].Recent || v.record.Sealed > 0 || !s.shared.Load().describes(&v.record) {
		return nil, false
	}
	stored, closer, err := dbOf(s.store).Get(key)
	if err == nil {
		value, err = append([]byte{}, stored...), closer.Close()
	}
	if err != nil && !errors.Is(err, pebble.ErrNotFound) {
		v.Fail(fmt.Errorf("read a row: %w", err))
		return nil, true
	}
	after, err := s.storedRecord() // a commit or an install reaches the store before the shared memory
	return value, err == nil && v.memory.describes(&after)
}

// From returns the first row of the shard from a key on; nil: there is none. Both are valid until
// the view is used again. Who asks for one row after another in their order is answered fast.
func (v *View) From(lo []byte) (key, value []byte) {
	if v.err != nil || !v.rows().SeekGE(lo) {
		v.check()
		return nil, nil
	}
	return v.it.Key(), v.value()
}

// Scan implements [Reader].
func (v *View) Scan(lo, hi []byte, f func(key, value []byte) bool) {
	if v.err != nil || v.memory != nil && v.memory.isEmpty(lo, hi) {
		return
	}
	v.beginScan(lo, hi)
	for ok := v.it.First(); ok && f(v.it.Key(), v.value()) && v.err == nil; ok = v.it.Next() {
	}
	v.endScan()
}

// ScanBack implements [Reader].
func (v *View) ScanBack(lo, hi []byte, f func(key, value []byte) bool) {
	if v.err != nil {
		return
	}
	if v.memory != nil && hi != nil {
		if hi = v.memory.scanBack(lo, hi, f, v.loadTail); hi == nil || v.err != nil {
			return
		}
	}
	v.beginScan(lo, hi)
	for ok := v.it.Last(); ok && f(v.it.Key(), v.value()) && v.err == nil; ok = v.it.Prev() {
	}
	v.endScan()
}

func (v *View) beginScan(lo, hi []byte) {
	v.scans++
	v.rows().SetBounds(lo, hi)
}

func (v *View) endScan() {
	v.check()
	v.scans--
	v.it.SetBounds(v.lo, v.hi)
}

func (v *View) value() []byte {
	v.reads++
	b, err := v.it.ValueAndErr()
	if err != nil {
		v.Fail(fmt.Errorf("read a row: %w", err))
	}
	return b
}

func (v *View) check() {
	if err := v.it.Error(); err != nil {
		v.Fail(fmt.Errorf("read rows: %w", err))
	}
}
