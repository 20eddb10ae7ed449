package kernel

import (
	"bytes"
	"math"
	"slices"
)

// A [TableHint.Latest] table has one cached row for each subject, such as a conversation, so the cache does not grow
// with the table. The cached row is normally the subject's last written row. If the subject has no row in the cache,
// the next row that is read is cached. The cached value holds the key's suffix, which is the part after the subject:
//
//	| length of the suffix (1 byte) | suffix | value |
//
// A row larger than maxLatestBytes is not cached.
const maxLatestBytes = 512

// appendLatest appends a row to b, in the encoding above. It returns nil if the row cannot be cached.
func appendLatest(b, suffix, value []byte) []byte {
	if len(value) == 0 || len(suffix) > math.MaxUint8 || 1+len(suffix)+len(value) > maxLatestBytes {
		return nil
	}
	return append(AppendShort(b, string(suffix)), value...)
}

// latest appends a row's value to dst, if that row is the one that is cached for its subject.
func (m *rowMemory) latest(dst, key []byte) (value []byte, known bool) {
	subject := FilterSubject.of(key)
	if subject == nil {
		return nil, false
	}
	if value, known = m.cached(dst, subject, m.slotVersion(key)); !known {
		return nil, false
	}
	start := len(dst)
	end := start + 1 + int(value[start])
	if !bytes.Equal(value[start+1:end], key[len(subject):]) {
		return nil, false
	}
	return slices.Delete(value, start, end), true
}

// fillLatest caches a row that was read from the store.
func (m *rowMemory) fillLatest(key, value []byte) {
	var scratch [maxLatestBytes]byte
	subject, v := FilterSubject.of(key), m.slotVersion(key)
	if row := appendLatest(scratch[:0], key[len(subject):], value); row != nil && subject != nil && v != nil {
		m.fill(subject, row, v)
	}
}

// writeLatest caches a row that is being committed. The row may never be read, so a subject that is not cached yet is
// added only if the cache has plenty of free space.
func (m *rowMemory) writeLatest(applied uint64, key, value []byte) {
	subject, v := FilterSubject.of(key), m.slotVersion(key)
	if subject == nil || v == nil {
		return
	}
	v.applied.Store(applied)
	var scratch [maxLatestBytes]byte
	if row := appendLatest(scratch[:0], key[len(subject):], value); row != nil {
		m.packed.offer(m.cacheKey(subject, v), row)
	} else {
		m.packed.drop(m.cacheKey(subject, v))
	}
}
