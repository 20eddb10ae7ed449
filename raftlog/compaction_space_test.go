package raftlog

import (
	"crypto/rand"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// TestCompactionWithoutRoom checks that the stores survive it, and compact once there is room.
func TestCompactionWithoutRoom(t *testing.T) {
	var checks atomic.Int64 // that still find room
	checks.Store(2)
	s := openStores(t, vfs.NewMem(), Options{WriteLimit: time.Hour, Room: func() uint64 {
		if checks.Add(-1) < 0 {
			return 0
		}
		return ampleSpace
	}})
	defer closeStores(t, s)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	value := make([]byte, 32<<10)
	for range 2 {
		for i := range byte(128) {
			_, _ = rand.Read(value)
			must(s.state.Set([]byte{1, i}, value, pebble.NoSync))
		}
		must(s.Flush())
	}
	if err := s.stateMonitor.space.compact(t.Context(), s.state, []byte{0}, []byte{2}); !errors.Is(err, ErrNoRoom) || s.CanFlush() {
		t.Fatalf("a compaction without room: %v", err)
	}
	checks.Store(1 << 40)
	must(s.Purge(t.Context()))
	if size := s.state.Metrics().Total().TablesSize >> 20; size != 4 || s.Err() != nil {
		t.Errorf("with room the state has %d MiB, want 4: %v", size, s.Err())
	}
}
