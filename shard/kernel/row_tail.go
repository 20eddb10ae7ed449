package kernel

import (
	"bytes"
	"fmt"
	"slices"
)

// tail holds the last few rows of a group. A group is the set of keys that share a prefix: see [FilterPart]. The tail
// is cached as one value, in which each key is shortened to its suffix after that prefix:
//
//	| whole (1 byte) | n (1 byte) | suffix, n bytes | m (1 byte) | value, m bytes | ... |
//
// The rows are in key order. The tail omits no row between its first row and the end of the group. If the first byte is
// 1, the tail is "whole": it contains the entire group.
type tail []byte

// maxTailBytes is enough for about 20 of the small rows that adjust unread counts, or for 4 membership rows.
const maxTailBytes = 240

// tailLimits returns how large a group's tail may be, and how many of its rows are read from the store at once.
func (m *rowMemory) tailLimits(group []byte) (size, rows int) {
	if m.hints.of(group).Filter == FilterKind { // enough for one page of an index, such as 50 chats of a user's chat list
		return maxPackedBytes, 64
	}
	return maxTailBytes, 4 // few rows, because each may be in a different sstable block
}

func (t tail) whole() bool { return t[0] == 1 }

// row decodes the row at an offset, and also returns the offset of the next row.
func (t tail) row(at int) (suffix, value []byte, next int) {
	end := at + 1 + int(t[at])
	next = end + 1 + int(t[end])
	return t[at+1 : end], t[end+1 : next], next
}

// with sets a row in place, and returns the tail. A nil value deletes the row. It returns nil if the tail ends up empty
// and not whole, because such a tail holds no information.
func (t tail) with(suffix, value []byte, limit int) tail {
	at, end := 1, 1
	for ; at < len(t); at = end {
		own, _, next := t.row(at)
		order := bytes.Compare(own, suffix)
		if order > 0 {
			break
		}
		if end = next; order == 0 {
			break
		}
	}
	switch {
	case end == 1 && !t.whole(): // the key sorts before the cached rows
		return t
	case value == nil:
		t = slices.Delete(t, at, end)
	case len(suffix)+len(value) > maxTailBytes:
		t = slices.Delete(t, 1, end)
		t[0] = 0
	default:
		var scratch [maxTailBytes + 2]byte
		t = slices.Replace(t, at, end, AppendShort(AppendShort(scratch[:0], string(suffix)), string(value))...)
	}
	for len(t) > limit {
		_, _, next := t.row(1)
		t = slices.Delete(t, 1, next)
		t[0] = 0
	}
	if len(t) == 1 && !t.whole() {
		return nil
	}
	return t
}

// scanBack calls f for the tail's rows in [lo, hi), in descending order. It returns the upper bound of the range that
// remains to be scanned, or nil if the scan is complete.
func (t tail) scanBack(group, lo, hi []byte, f func(key, value []byte) bool) []byte {
	offsets := make([]int, 0, 24)
	for at := 1; at < len(t); _, _, at = t.row(at) {
		offsets = append(offsets, at)
	}
	key := append(make([]byte, 0, len(group)+16), group...)
	for _, at := range slices.Backward(offsets) {
		suffix, value, _ := t.row(at)
		if key = append(key[:len(group)], suffix...); bytes.Compare(key, hi) >= 0 {
			continue
		}
		if order := bytes.Compare(key, lo); order < 0 || !f(key, value) || order == 0 {
			return nil
		}
	}
	switch {
	case t.whole():
		return nil
	case bytes.Compare(key, hi) < 0: // key is now that of the tail's first row
		return key
	default:
		return hi
	}
}

// writeTail updates a group's tail for a row that is being committed. It must be called before the key is added to the
// [KeyFilter]. It reports whether the group is known to have had rows before.
func (m *rowMemory) writeTail(v *slotVersion, group, key, value []byte) (existed bool) {
	var scratch [maxPackedBytes + 2 + maxTailBytes]byte
	at := m.cacheKey(group, v)
	t, cached := m.packed.get(scratch[:0], at)
	if !cached {
		if value == nil || !m.lacks(group) {
			return false
		}
		t = append(t, 1)
	}
	existed = len(t) > 1
	limit, _ := m.tailLimits(group)
	if t = tail(t).with(key[len(group):], value, limit); t != nil {
		m.packed.put(at, t)
	} else {
		m.packed.drop(at)
	}
	return existed
}

// loadTail reads a group's tail from the store, and caches it.
func (b *batch) loadTail(group []byte) tail {
	it := b.iterator(group, PrefixEnd(group))
	if it == nil {
		return nil
	}
	t, err := b.memory.readTail(it, group)
	if err != nil {
		b.Fail(err)
	}
	return t
}

func (v *View) loadTail(group []byte) tail {
	v.beginScan(group, PrefixEnd(group))
	defer v.endScan()
	t, err := v.memory.readTail(v.it, group)
	v.Fail(err)
	return t
}

// readTail reads a tail through an iterator over the group. It caches the tail, unless the group's slot was written
// after the commit that m describes.
func (m *rowMemory) readTail(it iterator, group []byte) (tail, error) {
	limit, maxRows := m.tailLimits(group)
	t, ok := tail{0}, it.Last()
	for rows := 0; ok && rows < maxRows; rows, ok = rows+1, it.Prev() {
		value, err := it.ValueAndErr()
		if err != nil {
			return nil, fmt.Errorf("read a row: %w", err)
		}
		suffix := it.Key()[len(group):]
		if size := len(suffix) + len(value); size > maxTailBytes || len(t)+2+size > limit {
			break
		}
		t = slices.Insert(t, 1, AppendShort(AppendShort(nil, string(suffix)), string(value))...)
	}
	if err := it.Error(); err != nil {
		return nil, fmt.Errorf("read rows: %w", err)
	}
	if ok && len(t) == 1 {
		return nil, nil
	}
	if !ok {
		t[0] = 1
	}
	if v := m.slotVersion(group); v != nil {
		m.fill(group, t, v)
	}
	return t, nil
}
