package raftlog

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2"
)

func TestCompactionPacing(t *testing.T) {
	const work = 100 * compactionSlice
	for _, c := range []struct {
		name    string
		appends uint64 // in a millisecond
		urgent  bool
		l0Depth int
		want    time.Duration
	}{
		{"busy", 1, false, stateL0Depth, 8 * work},
		{"behind", 1, false, stateL0Depth + 6, 2 * work},
		{"far behind", 1, false, 2 * stateL0Depth, work},
		{"idle", 0, false, 0, work},
		{"awaited", 1, true, 0, work},
	} {
		synctest.Test(t, func(t *testing.T) {
			var appends uint64
			store := compactor{pacing: &pacing{
				appends: func() uint64 { return appends }, urgent: func() bool { return c.urgent }, l0Depth: func() int { return c.l0Depth },
			}}
			handle, began := store.handle(), time.Now()
			for range work / time.Millisecond {
				time.Sleep(time.Millisecond)
				appends += c.appends
				handle.MeasureCPU(pebble.CompactionGoroutinePrimary)
			}
			if got := time.Since(began); got != c.want {
				t.Errorf("%s: %v of work took %v, want %v", c.name, work, got, c.want)
			}
		})
	}
}
