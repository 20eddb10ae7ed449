package raftlog

import (
	"sync"

	"github.com/cockroachdb/pebble/v2"
)

// The cache grows by 1/cacheShare of the amount by which the state exceeds smallStateBytes.
const (
	smallStateBytes = 512 << 20
	cacheShare      = 4
)

// blockCache is Pebble's block cache. While the state is small, part of the capacity is reserved and stays unused.
type blockCache struct {
	*pebble.Cache

	growth int64 // the largest reservation, in bytes

	mu      sync.Mutex
	held    int64
	release func()
}

func newBlockCache(o Options) *blockCache {
	c := &blockCache{Cache: pebble.NewCache(o.cacheSize() + o.CacheGrowthBytes), growth: o.CacheGrowthBytes, release: func() {}}
	c.fit(0)
	return c
}

func (c *blockCache) fit(stateBytes int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if held := c.growth - min(max(stateBytes-smallStateBytes, 0)/cacheShare, c.growth); held != c.held {
		c.release()
		c.held, c.release = held, c.Reserve(int(held))
	}
}

// FitCache sizes the block cache for the state as it is now: see [Options.CacheGrowthBytes].
// It must not be called after Close.
func (s *Stores) FitCache() {
	if s.cache.growth > 0 {
		s.cache.fit(s.state.Metrics().Total().TablesSize)
	}
}
