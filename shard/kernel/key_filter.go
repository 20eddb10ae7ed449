package kernel

import (
	"runtime"
	"slices"
	"sync/atomic"
	"unsafe"
)

// KeyFilter is a Bloom filter of the keys in all shards of a node. Most reads in a chat find nothing: a new client has
// no stored idempotency keys, and a new member has no read position. Without the filter, the store would search each of
// its levels for such rows. The store's own Bloom filters do not help scans.
//
// The filter grows by adding larger parts. Keys are never removed, so an overfull filter is replaced by an empty one,
// called the next generation. The shards then fill the new generation from their rows. A KeyFilter is safe for
// concurrent use.
type KeyFilter struct {
	maxWords int
	current  atomic.Pointer[filterGeneration]
}

// filterGeneration is an immutable list of the filter's parts. Keys are added only to the last part.
type filterGeneration struct {
	number uint64 // starts at 1
	parts  []*filterWords
	words  int // total over all parts
}

// filterWords is one part of the filter. Each key sets five bits of one word. The words are outside the Go heap, and
// are freed when the part is garbage collected. So a reader must keep the part alive while it uses the words.
type filterWords struct {
	words []atomic.Uint64
	keys  atomic.Int64
}

const (
	firstFilterWords = 128 << 10
	filterGrowth     = 8
	// At fullKeys keys per word, a part's false positive rate is about 1%. At overfullKeys it is 5%.
	fullKeys     = 5
	overfullKeys = 9
)

// NewKeyFilter returns an empty filter that grows to about limit bytes.
func NewKeyFilter(limit int64) *KeyFilter {
	f := &KeyFilter{maxWords: int(max(limit/8, 1))}
	f.current.Store((&filterGeneration{number: 1}).with(min(firstFilterWords, f.maxWords)))
	return f
}

// Bytes returns the memory that the filter uses.
func (f *KeyFilter) Bytes() int64 { return 8 * int64(f.current.Load().words) }

// growOrReplace grows or replaces the filter if needed, and returns the current generation.
//
// Once the filter is full and cannot grow, shards stop loading their stored keys into it. The filter is replaced only
// when new writes have made it overfull. This avoids endless reloading of data that is too large for the filter.
func (f *KeyFilter) growOrReplace() *filterGeneration {
	g := f.current.Load()
	switch last := len(g.parts[len(g.parts)-1].words); {
	case g.lastPartHolds(fullKeys) && f.maxWords-g.words >= last:
		f.current.CompareAndSwap(g, g.with(min(filterGrowth*last, f.maxWords-g.words)))
	case g.lastPartHolds(overfullKeys):
		f.current.CompareAndSwap(g, (&filterGeneration{number: g.number + 1}).with(f.maxWords))
	}
	return f.current.Load()
}

// with returns a copy of the generation that has one more part, of the given size.
func (g *filterGeneration) with(words int) *filterGeneration {
	memory, free := reserve(8 * words)
	part := &filterWords{words: unsafe.Slice((*atomic.Uint64)(unsafe.Pointer(&memory[0])), words)} // the memory is aligned, and holds no pointers
	runtime.AddCleanup(part, func(free func()) { free() }, free)
	return &filterGeneration{number: g.number, parts: append(slices.Clip(g.parts), part), words: g.words + words}
}

// lastPartHolds reports whether the last part holds at least keysPerWord keys for each of its words.
func (g *filterGeneration) lastPartHolds(keysPerWord int) bool {
	last := g.parts[len(g.parts)-1]
	return last.keys.Load() >= int64(keysPerWord*len(last.words))
}

func (p *filterWords) word(hash uint64) *atomic.Uint64 {
	return &p.words[(hash>>32)*uint64(len(p.words))>>32]
}

func filterMask(hash uint64) (mask uint64) {
	for shift := 0; shift < 30; shift += 6 {
		mask |= 1 << (hash >> shift & 63)
	}
	return mask
}

func (g *filterGeneration) add(hash uint64) {
	if last := g.parts[len(g.parts)-1]; !g.mayHave(hash) {
		last.word(hash).Or(filterMask(hash))
		last.keys.Add(1)
	}
}

func (g *filterGeneration) mayHave(hash uint64) bool {
	mask := filterMask(hash)
	for _, p := range g.parts {
		word := p.word(hash).Load()
		if runtime.KeepAlive(p); word&mask == mask {
			return true
		}
	}
	return false
}
