package main

import "testing"

func TestGCPercent(t *testing.T) {
	const mib, gib = 1 << 20, 1 << 30
	for _, c := range []struct {
		name                    string
		memory, live, allocated uint64
		want                    int
	}{
		{"idle", 32 * gib, 50 * mib, mib / 10, 100},
		{"garbage for ten seconds", 32 * gib, 50 * mib, 10 * mib, 200},
		{"a share of the memory", 32 * gib, 128 * mib, 100 * mib, 200},
		{"a large machine", 512 * gib, 256 * mib, gib, 200},
		{"a small machine", gib, 50 * mib, 100 * mib, 100},
		{"unknown memory", 0, 50 * mib, 100 * mib, 100},
		{"a large heap", 32 * gib, 4 * gib, gib, 100},
		{"before the first collection", 32 * gib, 0, 100 * mib, 300},
	} {
		if got := gcPercent(c.memory, c.live, c.allocated); got != c.want {
			t.Errorf("%s: got %d, want %d", c.name, got, c.want)
		}
	}
}
