package kernel

import "sync/atomic"

// KeyFilter is a Bloom filter of the keys in all shards of a node. Most reads of a chat find nothing:
// a new client instance has no tokens, and a new member no cursor. The store would search each of its
// levels for them, and its own filters do not help a scan.
//
// Keys are never removed. A full filter is replaced by an empty one, which is larger until the limit
// is reached, and the shards fill it again from their rows. It is safe for concurrent use.
type KeyFilter struct {
	maxWords int
	current  atomic.Pointer[filterGeneration]
}

// filterGeneration is one filter. Each key sets five bits of one word.
type filterGeneration struct {
	number uint64 // from 1
	words  []atomic.Uint64
	keys   atomic.Int64
}

const (
	firstFilterWords = 64 << 10
	filterGrowth     = 4
	// With fullKeys in a word, 2 % of absent keys pass the filter; with overfullKeys, 6 %.
	fullKeys     = 6
	overfullKeys = 9
)

// NewKeyFilter returns an empty filter that grows to about so many bytes.
func NewKeyFilter(limit int64) *KeyFilter {
	f := &KeyFilter{maxWords: int(max(limit/8, 1))}
	f.current.Store(&filterGeneration{number: 1, words: make([]atomic.Uint64, min(firstFilterWords, f.maxWords))})
	return f
}

// Bytes returns the memory that the filter uses.
func (f *KeyFilter) Bytes() int64 { return 8 * int64(len(f.current.Load().words)) }

// renewed returns the current generation, after replacing one that is used up. At the limit, shards
// stop loading when it is full, and it is replaced only when new keys have made it overfull. So
// data that is too large for the filter is not read again and again.
func (f *KeyFilter) renewed() *filterGeneration {
	g := f.current.Load()
	if len(g.words) < f.maxWords && g.has(fullKeys) || g.has(overfullKeys) {
		words := make([]atomic.Uint64, min(filterGrowth*len(g.words), f.maxWords))
		f.current.CompareAndSwap(g, &filterGeneration{number: g.number + 1, words: words})
		return f.current.Load()
	}
	return g
}

func (g *filterGeneration) has(keysPerWord int) bool {
	return g.keys.Load() >= int64(keysPerWord*len(g.words))
}

func (g *filterGeneration) locate(hash uint64) (word *atomic.Uint64, mask uint64) {
	for shift := 0; shift < 30; shift += 6 {
		mask |= 1 << (hash >> shift & 63)
	}
	return &g.words[(hash>>32)*uint64(len(g.words))>>32], mask
}

func (g *filterGeneration) add(hash uint64) {
	if word, mask := g.locate(hash); word.Load()&mask != mask {
		word.Or(mask)
		g.keys.Add(1)
	}
}

func (g *filterGeneration) mayHave(hash uint64) bool {
	word, mask := g.locate(hash)
	return word.Load()&mask == mask
}
