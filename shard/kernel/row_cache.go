package kernel

// Cache holds the rows that apply has decoded, by key, in two generations. When the young generation is full, it
// becomes the old one. The previous old generation is then dropped, or moved to a [PackedCache]. A hit promotes a value
// to the young generation, so values in use stay cached.
//
// Values are pointers that apply changes in place. This is safe only if no value is evicted between a change and the
// write of its row. So [Cache.Rotate] is called only between two calls of Apply, when every change has been written to
// the batch or the store. A failed commit stops the [Core], so a value with an unwritten change is never used again.
type Cache[V any] struct {
	young, old map[string]*V
	limit      int // size of one generation

	// While the young or old generation holds a value, the value's copy in the PackedCache might be stale. That copy is
	// replaced when the value is evicted from the old generation.
	packed  *PackedCache // if nil, evicted values are discarded
	codec   Codec[V]
	hasher  keyHasher
	scratch []byte
}

// rowCache is an interface over [Cache]. It hides the generic type, so that packages which import this one do not
// compile its methods again.
type rowCache[V any] interface {
	Get(key []byte) *V
	Put(key []byte, v *V)
	Drop(key []byte)
	Rotate()
	Clear()
}

// Codec converts the values of a [Cache] for a [PackedCache]. The bytes never leave the process.
type Codec[V any] struct {
	// Pack appends a value, or returns nil for one that is not worth keeping.
	Pack func(b []byte, v *V) []byte
	// Unpack reads what Pack wrote. The returned value must not alias key or b.
	Unpack func(key, b []byte) (*V, error)
	// Fail is called if Unpack fails, which is a bug.
	Fail func(error)
}

// NewCache returns a cache that starts a new generation once the current one exceeds limit values.
func NewCache[V any](limit int) *Cache[V] { return NewTieredCache(limit, nil, Codec[V]{}) }

// NewTieredCache is like [NewCache], but evicted values move to the given PackedCache. If the parameter `packed` is
// nil, they are discarded.
func NewTieredCache[V any](limit int, packed *PackedCache, codec Codec[V]) *Cache[V] {
	c := &Cache[V]{limit: limit, packed: packed, codec: codec}
	c.Clear()
	return c
}

// Get returns the value of a row, or nil.
func (c *Cache[V]) Get(key []byte) *V {
	if v, ok := c.young[string(key)]; ok {
		return v
	}
	v, ok := c.old[string(key)]
	if ok {
		delete(c.old, string(key))
	} else if v = c.unpack(key); v == nil {
		return nil
	}
	c.young[string(key)] = v
	return v
}

func (c *Cache[V]) unpack(key []byte) *V {
	if c.packed == nil {
		return nil
	}
	b, ok := c.packed.get(c.scratch[:0], c.hasher.ofBytes(key))
	if !ok {
		return nil
	}
	c.scratch = b
	v, err := c.codec.Unpack(key, b)
	if err != nil {
		c.codec.Fail(err)
		return nil
	}
	return v
}

// Put caches the value of a row.
func (c *Cache[V]) Put(key []byte, v *V) { c.young[string(key)] = v }

// Drop removes the value of a row.
func (c *Cache[V]) Drop(key []byte) {
	delete(c.young, string(key))
	delete(c.old, string(key))
	if c.packed != nil {
		c.packed.drop(c.hasher.ofBytes(key))
	}
}

// Rotate begins a new generation if the young one is full.
func (c *Cache[V]) Rotate() {
	if len(c.young) <= c.limit {
		return
	}
	c.packOld()
	if len(c.old) > 2*c.limit { // a map never shrinks
		c.old = make(map[string]*V, c.limit)
	}
	clear(c.old)
	c.old, c.young = c.young, c.old
}

func (c *Cache[V]) packOld() {
	if c.packed == nil {
		return
	}
	for key, v := range c.old {
		if b := c.codec.Pack(c.scratch[:0], v); b != nil {
			c.packed.put(c.hasher.ofString(key), b)
			c.scratch = b
		} else {
			c.packed.drop(c.hasher.ofString(key))
		}
	}
}

// Clear empties the cache. Its packed values become unreachable, and are eventually evicted.
func (c *Cache[V]) Clear() {
	c.young, c.old, c.hasher = map[string]*V{}, map[string]*V{}, newKeyHasher()
}
