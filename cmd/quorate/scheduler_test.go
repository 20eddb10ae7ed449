package main

import "testing"

// TestThreads: they follow the processors that the process may use, not those of
// the machine.
func TestThreads(t *testing.T) {
	for _, c := range []struct {
		processors int
		shared     bool
		want       int
	}{{1, false, 4}, {2, false, 4}, {8, false, 16}, {8, true, 8}, {2, true, 2}, {1, true, 2}} {
		if got := threads(c.processors, c.shared); got != c.want {
			t.Errorf("%d processors, shared %v: %d threads, want %d", c.processors, c.shared, got, c.want)
		}
	}
}
