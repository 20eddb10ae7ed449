package raftlog

import (
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/internal/throttle"
)

func TestCompactionPacing(t *testing.T) {
	const work = time.Second
	for _, c := range []struct {
		name       string
		idle       bool
		urgent     bool
		level0     level0
		flushEvery time.Duration // 0: never
		want       time.Duration
	}{
		{name: "busy", level0: level0{sublevels: stateL0Depth}, want: 8 * work},
		{name: "after an import", level0: level0{sublevels: 50, waiting: 3, flushes: 500}, want: 8 * work},
		{name: "behind quick flushes", level0: level0{sublevels: stateL0Depth + 6}, flushEvery: time.Second / 10, want: 2 * work},
		{name: "far behind quick flushes", level0: level0{sublevels: 2 * stateL0Depth}, flushEvery: time.Second / 10, want: work},
		{name: "behind slow flushes", level0: level0{sublevels: 20, waiting: 20}, want: 4 * work},
		{name: "near a stall", level0: level0{sublevels: 28, waiting: 28}, want: work},
		{name: "idle", idle: true, want: work},
		{name: "awaited", urgent: true, want: work},
	} {
		synctest.Test(t, func(t *testing.T) {
			opened := time.Now()
			limiter := throttle.NewLimiter(2, func() uint64 {
				if c.idle {
					return 0
				}
				return uint64(time.Since(opened) / time.Millisecond)
			})
			store := compactor{pacing: &pacing{reserve: limiter.Reserve, urgent: func() bool { return c.urgent }, level0: func() level0 {
				l := c.level0
				if c.flushEvery > 0 {
					l.flushes += int64(time.Since(opened) / c.flushEvery)
				}
				return l
			}}}
			compact := func() time.Duration {
				handle, began := store.handle(), time.Now()
				for range work / time.Millisecond {
					time.Sleep(time.Millisecond)
					handle.MeasureCPU(pebble.CompactionGoroutineSSTableSecondary)
				}
				return time.Since(began)
			}
			compact() // the rates are not known yet
			if got := compact(); (got - c.want).Abs() > c.want/20 {
				t.Errorf("%s: %v of work took %v, want %v", c.name, work, got, c.want)
			}
		})
	}
}

// Both goroutines of a compaction rest at the same time, count that rest once, and do not wait for all other bulk work.
func TestCompactionRestsAsAWhole(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reserved := 0
		store := compactor{pacing: &pacing{
			reserve: func(time.Duration) time.Duration { reserved++; return time.Second },
			urgent:  func() bool { return false }, level0: func() level0 { return level0{} },
		}}
		handle := store.handle()
		time.Sleep(compactionSlice)
		go handle.MeasureCPU(pebble.CompactionGoroutinePrimary)
		began := time.Now()
		time.Sleep(time.Millisecond)
		if handle.MeasureCPU(pebble.CompactionGoroutineSSTableSecondary); time.Since(began) != maxSleep || reserved != 1 {
			t.Errorf("it goes on after %v and %d rests", time.Since(began), reserved)
		}
	})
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

func TestOpenWaitsForNoCompaction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mem := vfs.NewMem()
		s := openStores(t, mem, Options{})
		s.stateMonitor.opened.Store(false)
		for range stateL0Depth + 1 {
			if err := errors.Join(s.state.Set([]byte{1}, []byte{1}, pebble.NoSync), s.state.Flush()); err != nil {
				t.Fatal(err)
			}
		}
		s.compactions.wakeAll()
		synctest.Wait()
		if depth := s.state.Metrics().Levels[0].Sublevels; depth <= stateL0Depth {
			t.Errorf("before the stores are open, level 0 was compacted to a depth of %d", depth)
		}
		closeStores(t, s)

		s = openStores(t, mem, Options{})
		defer closeStores(t, s)
		synctest.Wait()
		if depth := s.state.Metrics().Levels[0].Sublevels; depth != 0 {
			t.Errorf("after they have opened, level 0 keeps a depth of %d", depth)
		}
	})
}
