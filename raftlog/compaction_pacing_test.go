package raftlog

import (
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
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

func TestSnapshotIsPacedOnABusyNode(t *testing.T) {
	for _, appends := range []uint64{0, 1000} {
		synctest.Test(t, func(t *testing.T) {
			s := openStores(t, vfs.NewMem(), Options{Processors: 8, MemTableBytes: 16 << 20})
			defer closeStores(t, s)
			y := mustOpenToy(t, s, 1)
			for i := range uint64(100) {
				if err := y.put(Meta{Index: 1 + i, Term: 1}, make([]byte, 64<<10)); err != nil {
					t.Fatal(err)
				}
			}
			s.counters.appends.Add(appends)
			time.Sleep(time.Second)
			_, stream, err := y.snaps.Open(liveID)
			if err != nil {
				t.Fatal(err)
			}
			began := time.Now()
			if _, err := io.Copy(io.Discard, stream); err != nil || stream.Close() != nil {
				t.Fatal(err)
			}
			if took := time.Since(began); (took > 0) != (appends > 0) {
				t.Errorf("after %d appends, the snapshot takes %v", appends, took)
			}
		})
	}
}
