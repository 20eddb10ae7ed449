package kernel

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math/bits"
	"slices"

	"github.com/cespare/xxhash/v2"
	"github.com/cockroachdb/pebble/v2"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

// batch is the rows that apply reads and writes: those of the store and, over
// them, those that were written since the last commit. All writes go through
// the hash chain.
type batch struct {
	store  store
	rng    wire.SlotRange
	own    overlay
	memory *rowMemory
	queues *pending
	it     iterator // of the store as it was before the batch; opened by the first scan
	point  iterator // the same for Get, which needs other bounds
	err    error
	chain  xxhash.Digest
	record []byte // scratch
	cached []byte // scratch

	reads, writes  uint64 // of rows, since the last entry ended
	rangeDeletions int    // since the last flush that they caused
}

// begin starts the hash chain of an entry. The chain's link is
//
//	xxh64( previous link, 8 | index, 8 | writes ... )
//
// where a write is its kind (1 set, 2 delete, 3 delete range), the lengths of
// key and value and the two, in the order in which they are made.
func (b *batch) begin(previous, index uint64) {
	b.chain.Reset()
	var head [16]byte
	binary.BigEndian.PutUint64(head[:8], previous)
	binary.BigEndian.PutUint64(head[8:], index)
	_, _ = b.chain.Write(head[:])
}

const (
	writeSet         = 1
	writeDelete      = 2
	writeDeleteRange = 3
)

func (b *batch) link(kind byte, key, value []byte) {
	if !b.Owns(KeySlot(key)) {
		b.Fail(fmt.Errorf("bug: a write to slot %d, which is outside of %s", KeySlot(key), b.rng))
	}
	b.writes++
	var head [9]byte
	head[0] = kind
	binary.BigEndian.PutUint32(head[1:], uint32(len(key)))
	binary.BigEndian.PutUint32(head[5:], uint32(len(value)))
	_, _ = b.chain.Write(head[:])
	_, _ = b.chain.Write(key)
	_, _ = b.chain.Write(value)
}

// Put writes a row. It keeps neither key nor value.
func (b *batch) Put(key, value []byte) {
	b.link(writeSet, key, value)
	b.own.put(key, value)
}

// Delete removes a row, whether it is there or not.
func (b *batch) Delete(key []byte) {
	b.link(writeDelete, key, nil)
	b.own.delete(key)
}

// DeleteRange removes the rows in [lo, hi), which are of one slot and table.
func (b *batch) DeleteRange(lo, hi []byte) {
	if isPending(lo) {
		b.Fail(errors.New("bug: timers and outbox rows are deleted one by one"))
	}
	b.link(writeDeleteRange, lo, hi)
	b.own.cutOut(lo, hi)
}

// Fail implements [Reader].
func (b *batch) Fail(err error) {
	if b.err == nil {
		b.err = err
	}
}

// Failed implements [Reader].
func (b *batch) Failed() error { return b.err }

// Get implements [Reader].
func (b *batch) Get(key []byte) []byte {
	b.reads++
	if r := b.own.find(key); r != nil {
		return r.value
	}
	if b.err != nil || b.own.cut(key) {
		return nil
	}
	if value, known := b.queues.get(key); known {
		return value
	}
	value, known := b.memory.get(b.cached[:0], key)
	switch {
	case value != nil:
		b.cached = value
		return b.own.arena.keep(value)
	case known:
		return nil
	case b.memory.hints[KeyTable(key)].Recent:
		value = b.getNewest(key)
	default:
		value = b.seek(key)
	}
	if b.err == nil {
		b.memory.read(key, value)
	}
	return value
}

// getNewest reads a row from the store level by level, until one has it.
func (b *batch) getNewest(key []byte) (value []byte) {
	v, closer, err := dbOf(b.store).Get(key)
	if err == nil {
		value, err = b.own.arena.keep(v), closer.Close()
	}
	if err != nil && !errors.Is(err, pebble.ErrNotFound) {
		b.Fail(fmt.Errorf("read a row: %w", err))
		return nil
	}
	return value
}

// seek reads a row from the store.
func (b *batch) seek(key []byte) []byte {
	// DB.Get would open a table of every level for each row. An iterator keeps them open.
	if b.point == nil {
		it, err := dbOf(b.store).NewIter(nil)
		if err != nil {
			b.Fail(fmt.Errorf("open an iterator of the state: %w", err))
			return nil
		}
		b.point = it
	}
	if !b.point.SeekPrefixGE(key) { // asks the Bloom filters first; the prefix of a key is all of it
		b.checkIterator(b.point)
		return nil
	}
	if v := b.value(b.point); b.err == nil {
		return b.own.arena.keep(v)
	}
	return nil
}

// Scan implements [Reader].
func (b *batch) Scan(lo, hi []byte, f func(key, value []byte) bool) {
	own := b.own.written(lo, hi)
	if len(own) == 0 && b.memory.isEmpty(lo, hi) {
		return
	}
	it := b.iterator(lo, hi)
	if it == nil {
		return
	}
	for ok := it.First(); b.err == nil; {
		switch {
		case len(own) > 0 && (!ok || bytes.Compare(own[0].key, it.Key()) <= 0):
			if ok && bytes.Equal(own[0].key, it.Key()) {
				ok = it.Next()
			}
			r := own[0]
			own = own[1:]
			if r.value != nil && !f(r.key, r.value) {
				return
			}
		case ok:
			if !b.own.cut(it.Key()) && !f(it.Key(), b.value(it)) {
				return
			}
			ok = it.Next()
		default:
			b.checkIterator(it)
			return
		}
	}
}

// ScanBack implements [Reader].
func (b *batch) ScanBack(lo, hi []byte, f func(key, value []byte) bool) {
	own := b.own.written(lo, hi)
	if b.err == nil && len(own) == 0 && !b.own.cutsInto(lo, hi) {
		if hi = b.memory.scanBack(lo, hi, f, b.loadTail); hi == nil {
			return
		}
	}
	if it := b.iterator(lo, hi); it != nil {
		b.mergeBack(own, it, f)
	}
}

// mergeBack calls f with the batch's own rows and those of the store, the last first.
func (b *batch) mergeBack(own []*overlayRow, it iterator, f func(key, value []byte) bool) {
	for ok := it.Last(); b.err == nil; {
		last := len(own) - 1
		switch {
		case last >= 0 && (!ok || bytes.Compare(own[last].key, it.Key()) >= 0):
			if ok && bytes.Equal(own[last].key, it.Key()) {
				ok = it.Prev()
			}
			r := own[last]
			own = own[:last]
			if r.value != nil && !f(r.key, r.value) {
				return
			}
		case ok:
			if !b.own.cut(it.Key()) && !f(it.Key(), b.value(it)) {
				return
			}
			ok = it.Prev()
		default:
			b.checkIterator(it)
			return
		}
	}
}

// Filled returns the slots of a range under which there may be rows, in order. It must not
// be called inside of a scan.
func (b *batch) Filled(slots wire.SlotRange) []wire.Slot {
	filled := b.own.slots(slots)
	it := b.iterator(Bounds(slots))
	if it == nil {
		return nil
	}
	for ok := it.First(); ok; {
		slot := KeySlot(it.Key())
		filled = append(filled, slot)
		if slot == slots.Last {
			break
		}
		ok = it.SeekGE(binary.BigEndian.AppendUint16(nil, uint16(slot)+1))
	}
	b.checkIterator(it)
	slices.Sort(filled)
	return slices.Compact(filled)
}

// iterator returns the batch's iterator over the store. A scan must not begin
// inside of another.
func (b *batch) iterator(lo, hi []byte) iterator {
	if b.err != nil {
		return nil
	}
	if b.it == nil {
		it, err := dbOf(b.store).NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
		if err != nil {
			b.Fail(fmt.Errorf("open an iterator of the state: %w", err))
			return nil
		}
		b.it = it
		return it
	}
	b.it.SetBounds(lo, hi)
	return b.it
}

func (b *batch) value(it iterator) []byte {
	b.reads++
	v, err := it.ValueAndErr()
	if err != nil {
		b.Fail(fmt.Errorf("read a row: %w", err))
	}
	return v
}

func (b *batch) checkIterator(it iterator) {
	if err := it.Error(); err != nil {
		b.Fail(fmt.Errorf("read rows: %w", err))
	}
}

// commit writes the record, and what was written with it. The batch is empty
// after it.
func (b *batch) commit(key []byte, r Record) error {
	err := b.err
	if mutant.On(mutant.SeparateIndex) && len(b.record) > 0 { // a planted bug, see package mutant
		err = errors.Join(err, dbOf(b.store).Set(key, b.record, pebble.NoSync)) // of the commit before
	}
	if err == nil {
		b.record = AppendRecord(b.record[:0], r)
		err = b.write(key, &r)
	}
	if err != nil {
		return fmt.Errorf("commit entry %d: %w", r.Applied, err)
	}
	b.memory.applied, b.memory.chain = r.Applied, r.Chain
	b.queues.committed()
	return b.reset()
}

// write hands Pebble what was written, each row once and in the order of the
// keys: in the memtable a row is found from the one before it. Ranges are
// deleted first: rows that were written into one after that lie over it, and
// those from before are deleted one by one, too.
func (b *batch) write(recordKey []byte, at *Record) error {
	// The batch is of Pebble's pool, with the room that it had. If that is too little, it grows in one step.
	w := dbOf(b.store).NewBatchWithSize(min(1<<bits.Len(uint(b.own.bytes+len(b.record))), maxPooledBatchBytes))
	var err error
	if !mutant.On(mutant.SeparateIndex) { // a planted bug, see package mutant
		err = w.Set(recordKey, b.record, nil)
	}
	for _, c := range b.own.cuts {
		b.memory.deleteRange(at.Applied, c.lo, c.hi)
		err = errors.Join(err, w.DeleteRange(c.lo, c.hi, nil))
	}
	for r := range b.own.inOrder {
		if err != nil {
			break
		}
		b.memory.write(at.Applied, r.key, r.value)
		b.queues.write(r.key, r.value, at.Stamp)
		if r.value == nil {
			err = w.Delete(r.key, nil)
		} else {
			err = w.Set(r.key, r.value, nil)
		}
	}
	if err == nil {
		err = w.Commit(pebble.NoSync)
	}
	return errors.Join(err, w.Close(), b.flushRangeDeletions())
}

const (
	// maxPooledBatchBytes is the largest batch whose memory Pebble keeps.
	maxPooledBatchBytes = 1 << 20
	// After each range deletion, the next read sorts all those in the memtable again. They are too small to fill it.
	maxRangeDeletions = 2048
	// maxFlushDepth keeps such flushes from stalling a store whose compactions are behind.
	maxFlushDepth = 16
)

func (b *batch) flushRangeDeletions() (err error) {
	if b.rangeDeletions += len(b.own.cuts); b.rangeDeletions < maxRangeDeletions {
		return nil
	}
	if b.rangeDeletions = 0; dbOf(b.store).Metrics().Levels[0].Sublevels < maxFlushDepth {
		_, err = dbOf(b.store).AsyncFlush()
	}
	return err
}

// reset drops what was written.
func (b *batch) reset() error {
	b.own.clear()
	return b.pause()
}

// pause lets go of the store's files until the next read.
func (b *batch) pause() (err error) {
	for _, it := range [...]iterator{b.it, b.point} {
		if it != nil {
			err = errors.Join(err, it.Close())
		}
	}
	b.it, b.point = nil, nil
	return err
}

// Owns tells whether the slot is this shard's.
func (b *batch) Owns(slot wire.Slot) bool { return b.rng.Contains(slot) }

// Slots returns the shard's slots.
func (b *batch) Slots() wire.SlotRange { return b.rng }
