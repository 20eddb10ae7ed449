package kernel

// Filter is a split block Bloom filter: it has false positives, but no false negatives. Keys are passed as hashes. Each
// key sets one bit in each of the eight words of one block.
type Filter struct {
	blocks    [][8]uint32
	size      int // number of keys that it is sized for
	remaining int // keys that can be added before it is full
}

// NewFilter returns a filter with a capacity of size keys, at two bytes per key. When the filter is full, its false
// positive rate is about 1 in 1,000. Adding more keys raises the rate.
func NewFilter(size int) *Filter {
	return &Filter{blocks: make([][8]uint32, size*16/256+1), size: size, remaining: size}
}

// Full reports whether the filter holds as many keys as it was sized for.
func (f *Filter) Full() bool { return f.remaining <= 0 }

// block finds a key's block by the upper half of its hash.
func (f *Filter) block(h uint64) *[8]uint32 {
	return &f.blocks[(h>>32)*uint64(len(f.blocks))>>32]
}

// bit returns the bit that a key sets in word i of its block.
func bit(h uint64, i int) uint32 {
	return 1 << (h * 0x9e3779b97f4a7c15 >> (24 + 5*i) & 31)
}

// Add adds a key.
func (f *Filter) Add(h uint64) {
	b := f.block(h)
	for i := range b {
		b[i] |= bit(h, i)
	}
	f.remaining--
}

// MayHave reports whether the key may have been added.
func (f *Filter) MayHave(h uint64) bool {
	b := f.block(h)
	for i := range b {
		if b[i]&bit(h, i) == 0 {
			return false
		}
	}
	return true
}
