package raftlog

import "testing"

func TestCacheGrowsWithTheState(t *testing.T) {
	const mib = 1 << 20
	c := newBlockCache(Options{CacheBytes: 24 * mib, CacheGrowthBytes: 100 * mib}.withDefaults())
	defer c.Unref()
	for _, step := range []struct{ state, held int64 }{{0, 100}, {512, 100}, {712, 50}, {5000, 0}, {552, 90}} {
		if c.resize(step.state * mib); c.reserved != step.held*mib {
			t.Errorf("with %d MiB of state, %d MiB are held back, want %d", step.state, c.reserved/mib, step.held)
		}
	}
}
