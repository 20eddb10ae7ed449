package kernel

import (
	"encoding/binary"
	"hash/maphash"
	"math"
	"math/bits"
	"runtime"
	"slices"
	"sync"
)

// PackedCache holds small values for all shards of a node, with about 25 bytes of overhead each. The rows of a million
// conversations fit, so that sending a message to any of them reads nothing from the store. The cache is bounded in
// bytes, evicts the oldest values first, and is safe for concurrent use.
//
// The cache is divided into stripes, each with its own lock. A stripe has a circular log of records, and a hash index
// into that log. The index consists of buckets, and each entry of a bucket is called a way. A way holds two things: a
// tag and the position of a key's record. The tag is part of the key's hash.
//
// The memory is outside the Go heap, because on the heap the garbage collector would double the cache's memory use.
// Pages are touched only as the cache fills. Until the cache is nearly full, new values reuse the space of values that
// were dropped, have expired or have moved. Without that reuse, short-lived rows would eventually fill the cache, even
// with little live data.
type PackedCache struct {
	stripes [packedStripes]packedStripe
	expired int64 // the last step of [PackedCache.Expire]; 0: there was none
}

const (
	packedStripes = 64
	// maxPackedBytes keeps a few large values from evicting many small ones.
	maxPackedBytes = 2048
	minStripeBytes = 1 << 10
	maxStripeBytes = 1 << 30 // so that a 32-bit position can count two laps of the log

	// A record of the log is | second half of the key's hash (8 bytes) | length (2 bytes) | unused bytes after it (1 byte) | value |.
	recordHead = 11
	// idleBit in the length marks a record that has not been used since the last pass of [PackedCache.Expire].
	idleBit = 1 << 15
	// A hole is a freed record. Holes are listed in size classes that are holeClassBytes wide. An allocation searches
	// holeClasses classes, starting at the class of the requested size.
	holeClassBytes, holeClasses = 8, 12
	// A bucket of the index has the tags of its ways (4 bytes each), followed by their positions (4 bytes each). A free
	// way has the tag 0.
	bucketWays  = 16
	bucketBytes = 2 * 4 * bucketWays
	// bucketLoad is the average number of used ways per bucket at which the index doubles. A key takes the emptier of
	// two buckets, so few buckets are full before the index reaches this load.
	bucketLoad = 14
)

// packedStripe is a circular log of values, and a hash index into it.
type packedStripe struct {
	mu      sync.Mutex
	log     []byte
	written uint64 // total bytes written over all laps; a record's position is the low 32 bits of this count when it was written
	index   []byte // the number of buckets is a power of two; the slice grows within its capacity
	used    int    // ways in use

	// holes has a free list for each size class. A link in such a list is a hole's position plus one. The first bytes
	// of a hole hold the link to the next hole. The rest of the hole's record header still gives the hole's size.
	holes [(recordHead+maxPackedBytes+math.MaxUint8)/holeClassBytes + 1]uint32
}

// NewPackedCache returns an empty cache that grows to about limit bytes.
func NewPackedCache(limit int64) *PackedCache {
	size := int(min(max(limit/packedStripes, minStripeBytes), maxStripeBytes))
	indexBytes := 1 << (bits.Len(uint(size/3)) - 1)
	size -= size % bucketBytes
	memory, free := reserve(size * packedStripes)
	p := new(PackedCache)
	for i := range p.stripes {
		own := memory[i*size : (i+1)*size]
		p.stripes[i].index, p.stripes[i].log = own[:bucketBytes:indexBytes], own[indexBytes:]
	}
	runtime.AddCleanup(p, func(free func()) { free() }, free)
	return p
}

// Bytes returns the memory that the cache uses.
func (p *PackedCache) Bytes() (n int64) {
	for i := range p.stripes {
		s := &p.stripes[i]
		s.mu.Lock()
		if s.written > 0 {
			n += int64(len(s.index)) + int64(min(s.written, uint64(len(s.log))))
		}
		s.mu.Unlock()
	}
	return n
}

// lock returns a key's stripe, locked.
func (p *PackedCache) lock(key keyHash) *packedStripe {
	s := &p.stripes[key[0]%packedStripes]
	s.mu.Lock()
	return s
}

// get appends a key's value to b.
func (p *PackedCache) get(b []byte, key keyHash) ([]byte, bool) {
	s := p.lock(key)
	defer s.mu.Unlock()
	w, record := s.find(key)
	if record == nil {
		return b, false
	}
	if isIdle(record) {
		flipIdle(record)
	}
	start := len(b)
	b = append(b, record[recordHead:len(record)-int(record[10])]...)
	if s.age(w) > s.oldAge() { // append it again, so that a value in use is not evicted
		s.append(w, key, b[start:], 0)
	}
	return b, true
}

// put replaces a key's value with a copy of value, or drops the key if value is too large. It reports whether the key
// had a nonempty value before.
func (p *PackedCache) put(key keyHash, value []byte) (replaced bool) {
	s := p.lock(key)
	defer s.mu.Unlock()
	w, record := s.find(key)
	replaced = record != nil && len(record) > recordHead+int(record[10])
	s.replace(w, record, key, value)
	return replaced
}

// offer is like put, but it adds a new key only if three quarters of the key's stripe are still unused.
func (p *PackedCache) offer(key keyHash, value []byte) {
	s := p.lock(key)
	defer s.mu.Unlock()
	if w, record := s.find(key); record != nil || s.written < uint64(len(s.log))/4 {
		s.replace(w, record, key, value)
	}
}

// replace stores a value, given the way and record that [packedStripe.find] returned.
func (s *packedStripe) replace(w way, record []byte, key keyHash, value []byte) {
	switch unused := len(record) - recordHead - len(value); {
	case !s.fits(value):
		if record != nil {
			s.release(w, record)
			s.free(w)
		}
	case record == nil:
		s.append(s.chooseWay(key), key, value, 0)
	case unused >= 0 && unused <= math.MaxUint8: // the count of unused bytes must fit in one byte
		writeRecord(record, key, value)
	default: // reallocate with spare bytes, because the value will probably grow again
		s.release(w, record)
		s.append(w, key, value, min(len(value)/4, math.MaxUint8))
	}
}

// fill adds a value for an absent key, if isCurrent returns true. It calls isCurrent under the stripe's lock. A writer
// must first make isCurrent false, and then call put or drop. Then either fill sees that its value is stale, or the
// writer's call comes later and removes that value.
func (p *PackedCache) fill(key keyHash, value []byte, isCurrent func() bool) {
	s := p.lock(key)
	defer s.mu.Unlock()
	if _, record := s.find(key); record == nil && s.fits(value) && isCurrent() {
		s.append(s.chooseWay(key), key, value, 0)
	}
}

func (s *packedStripe) fits(value []byte) bool {
	return len(value) <= min(maxPackedBytes, len(s.log)/2)
}

func (p *PackedCache) drop(key keyHash) {
	s := p.lock(key)
	defer s.mu.Unlock()
	if w, record := s.find(key); record != nil {
		s.release(w, record)
		s.free(w)
	}
}

// oldAge is the age from which a value is about to be overwritten.
func (s *packedStripe) oldAge() int { return len(s.log) / 4 * 3 }

// reusesHoles reports whether holes are still reused. Reuse ends when the log's first record reaches oldAge, because a
// value that is put in an old hole would soon be evicted.
func (s *packedStripe) reusesHoles() bool { return s.written <= uint64(s.oldAge()) }

// release turns a way's record into a hole. The caller must then call free or set for that way.
func (s *packedStripe) release(w way, record []byte) {
	if !s.reusesHoles() {
		return
	}
	list := &s.holes[len(record)/holeClassBytes]
	binary.LittleEndian.PutUint32(record, *list)
	*list = s.position(w) + 1
}

// takeHole returns a hole of size bytes or slightly more, and its position. It returns nil if there is none.
func (s *packedStripe) takeHole(size int) (record []byte, position uint32) {
	own := size / holeClassBytes
	for class := own; s.reusesHoles() && class < min(own+holeClasses, len(s.holes)); class++ {
		if s.holes[class] == 0 {
			continue
		}
		position = s.holes[class] - 1
		if record = firstRecord(s.log[position:]); len(record) >= size {
			s.holes[class] = binary.LittleEndian.Uint32(record)
			return record, position
		}
	}
	return nil, 0
}

// way is the byte offset of a tag in the index.
type way int

func (s *packedStripe) tag(w way) uint32 { return binary.LittleEndian.Uint32(s.index[w:]) }

func (s *packedStripe) position(w way) uint32 {
	return binary.LittleEndian.Uint32(s.index[w+bucketBytes/2:])
}

// age returns how many bytes were written since a record began. A record whose age exceeds the log's size has been
// overwritten.
func (s *packedStripe) age(w way) int { return int(uint32(s.written) - s.position(w)) }

func (s *packedStripe) set(w way, tag, position uint32) {
	if s.tag(w) == 0 {
		s.used++
	}
	binary.LittleEndian.PutUint32(s.index[w:], tag)
	binary.LittleEndian.PutUint32(s.index[w+bucketBytes/2:], position)
}

func (s *packedStripe) free(w way) {
	binary.LittleEndian.PutUint32(s.index[w:], 0)
	s.used--
}

// buckets returns the first ways of a tag's two buckets.
func (s *packedStripe) buckets(tag uint32) [2]way {
	mask := uint32(len(s.index)/bucketBytes - 1) // a stripe has at most 1 GiB
	return [2]way{way(tag&mask) * bucketBytes, way(bits.Reverse32(tag<<1)&mask) * bucketBytes}
}

// find returns a key's way and record; nil if it has none.
func (s *packedStripe) find(key keyHash) (way, []byte) {
	tag := key.tag()
	for _, first := range s.buckets(tag) {
		for w := first; w < first+4*bucketWays; w += 4 {
			if s.tag(w) != tag || s.age(w) > len(s.log) {
				continue
			}
			record := s.log[(s.written-uint64(s.age(w)))%uint64(len(s.log)):]
			if binary.LittleEndian.Uint64(record) == key[1] {
				return w, firstRecord(record)
			}
		}
	}
	return 0, nil
}

// chooseWay returns a way for a new key. The result is a free way in the emptier of the key's two buckets. If both
// buckets are full, the result is the way of the oldest value in them.
func (s *packedStripe) chooseWay(key keyHash) way {
	if s.used >= len(s.index)/bucketBytes*bucketLoad && len(s.index) < cap(s.index) {
		s.grow()
	}
	buckets := s.buckets(key.tag())
	best, mostFree := buckets[0], 0
	for _, first := range buckets {
		for w, free := first, 0; w < first+4*bucketWays; w += 4 {
			if s.tag(w) != 0 {
				continue
			}
			if free++; free > mostFree {
				best, mostFree = w, free
			}
		}
	}
	if mostFree > 0 {
		return best
	}
	for _, first := range buckets {
		for w := first; w < first+4*bucketWays; w += 4 {
			if s.age(w) > s.age(best) {
				best = w
			}
		}
	}
	return best
}

// grow doubles the index in place. Each way stays, or moves to the same place in the new half.
func (s *packedStripe) grow() {
	half := way(len(s.index))
	s.index = s.index[:2*half]
	for w := range s.usedWays(half) {
		if buckets := s.buckets(s.tag(w)); !slices.Contains(buckets[:], w-w%bucketBytes) {
			s.set(w+half, s.tag(w), s.position(w))
			s.free(w)
		}
	}
}

func (s *packedStripe) usedWays(end way) func(yield func(way) bool) {
	return func(yield func(way) bool) {
		for first := way(0); first < end; first += bucketBytes {
			for w := first; w < first+4*bucketWays; w += 4 {
				if s.tag(w) != 0 && !yield(w) {
					return
				}
			}
		}
	}
}

// append writes a record into a hole or at the end of the log, and points a way at it.
func (s *packedStripe) append(w way, key keyHash, value []byte, spare int) {
	size, at := recordHead+len(value)+spare, int(s.written%uint64(len(s.log)))
	if hole, position := s.takeHole(size); hole != nil {
		writeRecord(hole, key, value)
		s.set(w, key.tag(), position)
		return
	}
	if at+size > len(s.log) {
		s.written, at = s.written+uint64(len(s.log)-at), 0
	}
	if at == 0 { // free stale ways once per lap, before the 32-bit positions wrap around and make those ways look valid
		for old := range s.usedWays(way(len(s.index))) {
			if s.age(old) > len(s.log) {
				s.free(old)
			}
		}
	}
	writeRecord(s.log[at:at+size], key, value)
	s.set(w, key.tag(), uint32(s.written))
	s.written += uint64(size)
}

// firstRecord returns the record at the start of log.
func firstRecord(log []byte) []byte {
	return log[:recordHead+int(binary.LittleEndian.Uint16(log[8:])&^idleBit)+int(log[10])]
}

func writeRecord(record []byte, key keyHash, value []byte) {
	binary.LittleEndian.PutUint64(record, key[1])
	binary.LittleEndian.PutUint16(record[8:], uint16(len(value)))
	record[10] = byte(min(len(record)-recordHead-len(value), math.MaxUint8))
	copy(record[recordHead:], value)
}

// keyHash stands in for a row's key, which is several times as long. The cache compares 101 bits of the hash, and the
// seeds are secret, so collisions are far rarer than hardware memory errors.
type keyHash [2]uint64

func (h keyHash) tag() uint32 { return uint32(h[0]>>32) | 1<<31 }

// keyHasher holds the hash seeds of one client of the cache. They separate its keys from those of other clients.
type keyHasher [2]maphash.Seed

func newKeyHasher() keyHasher { return keyHasher{maphash.MakeSeed(), maphash.MakeSeed()} }

func (h keyHasher) ofBytes(key []byte) keyHash {
	return keyHash{maphash.Bytes(h[0], key), maphash.Bytes(h[1], key)}
}

func (h keyHasher) ofString(key string) keyHash {
	return keyHash{maphash.String(h[0], key), maphash.String(h[1], key)}
}
