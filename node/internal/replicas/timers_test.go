package replicas

import (
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/shard/kernel"
)

func TestSweepDelay(t *testing.T) {
	listing, removal, retention := kernel.Timer{Kind: 10}, kernel.Timer{Kind: 3}, kernel.Timer{Kind: 5} // the numbers are durable
	var pacer sweepPacer
	for _, c := range []struct {
		name  string
		swept []kernel.Timer
		now   int64
		want  time.Duration
	}{
		{"a burst", slices.Repeat([]kernel.Timer{listing}, calmTimers), 5000, 0},
		{"between ticks", []kernel.Timer{listing}, 5030, 70 * time.Millisecond},
		{"on a tick", []kernel.Timer{listing}, 5100, 100 * time.Millisecond},
		{"a backlog", slices.Repeat([]kernel.Timer{listing}, TimersPerSweep), 5030, 0},
		{"a destroyed conversation", []kernel.Timer{listing, removal}, 5030, 0},
		{"retention", []kernel.Timer{retention}, 5030, 0},
		{"calm again", []kernel.Timer{listing}, 11_000, 0},
	} {
		if got := pacer.delay(c.swept, c.now); got != c.want {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
	}
}
