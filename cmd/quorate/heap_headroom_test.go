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
		if got := gcPercent(c.memory, heapUse{live: c.live, allocated: c.allocated}); got != c.want {
			t.Errorf("%s: got %d, want %d", c.name, got, c.want)
		}
	}
}

func TestBuffersEarnNoHeadroom(t *testing.T) {
	const mib, gib = 1 << 20, 1 << 30
	for _, c := range []struct {
		name string
		heap heapUse
		want int
	}{
		{"idle", heapUse{live: 500 * mib, buffers: 400 * mib}, 20},
		{"garbage for ten seconds", heapUse{500 * mib, 400 * mib, 15 * mib}, 30},
		{"very busy, so no more collections than by default", heapUse{500 * mib, 400 * mib, 200 * mib}, 100},
		{"buffers that have grown since the last collection", heapUse{live: 500 * mib, buffers: 600 * mib}, minGCPercent},
		{"before the first collection", heapUse{buffers: mib}, 100},
	} {
		if got := gcPercent(24*gib, c.heap); got != c.want {
			t.Errorf("%s: got %d, want %d", c.name, got, c.want)
		}
	}
	if worthChanging(30, 33) || !worthChanging(30, 24) || !worthChanging(300, 250) {
		t.Error("GOGC must change by a sixth or more, and not by less")
	}
}
