package raftlog

import (
	"crypto/rand"
	"errors"
	"runtime"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"
)

// TestReclaim: entries were deleted, and nothing is written any more, because the
// disk is full.
func TestReclaim(t *testing.T) {
	s := openStores(t, vfs.NewMem(), Options{})
	defer closeStores(t, s)
	y, other := mustOpenToy(t, s, 1), mustOpenToy(t, s, 2)
	large := make([]byte, 1<<20)
	for i := uint64(1); i <= 40; i++ {
		err := errors.Join(
			y.group.StoreLog(&raft.Log{Index: i, Term: 1, Data: large}),
			other.group.StoreLog(&raft.Log{Index: i, Term: 1, Data: large[:128<<10]}))
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(y.apply(40), y.snapshot(40, 1, 38)); err != nil {
		t.Fatal(err)
	}
	size := func() int64 { return s.log.Metrics().Total().TablesSize >> 20 }
	full := size()
	if err := s.Reclaim(t.Context(), 1<<20); err != nil || size() < full {
		t.Errorf("Reclaim without room to write = %v, from %d to %d MiB", err, full, size())
	}
	if err := s.Reclaim(t.Context(), 1<<30); err != nil || full < 40 || size() > 10 {
		t.Errorf("Reclaim() = %v, from %d to %d MiB, want less than 10", err, full, size())
	}
	y.wantSpan(t, 39, 40)
	other.wantSpan(t, 1, 40)
}

// TestReclaimState deletes rows in level 0, and then rows that have been compacted.
func TestReclaimState(t *testing.T) {
	s := openStores(t, vfs.NewMem(), Options{})
	defer closeStores(t, s)
	value := make([]byte, 1<<20)
	for i := range byte(8) {
		_, _ = rand.Read(value)
		if err := s.state.Set([]byte{1, i}, value, pebble.NoSync); err != nil {
			t.Fatal(err)
		}
	}
	for _, keep := range []byte{5, 2} {
		if err := errors.Join(s.Flush(), s.state.DeleteRange([]byte{1, keep}, []byte{2}, pebble.NoSync), s.Flush()); err != nil {
			t.Fatal(err)
		}
		size := func() int64 { return s.state.Metrics().Total().TablesSize >> 20 }
		for s.state.Metrics().Keys.TombstoneCount == 0 && size() > int64(keep) { // Pebble counts in the background
			runtime.Gosched()
		}
		if err := s.ReclaimState(t.Context(), 1<<20); err != nil || size() != int64(keep) {
			t.Fatalf("ReclaimState() = %v, and leaves %d MiB, want %d", err, size(), keep)
		}
	}
}

func TestLogUsageCountsSharedBlocksOnce(t *testing.T) {
	s := openStores(t, vfs.NewMem(), Options{})
	defer closeStores(t, s)
	var err error
	from := map[uint32]uint64{}
	for shard := uint32(1); shard <= 8; shard++ {
		from[shard] = 2
		err = errors.Join(err, mustOpenToy(t, s, shard).group.StoreLog(&raft.Log{Index: 1, Term: 1, Data: make([]byte, 4<<10)}))
	}
	if err := errors.Join(err, s.log.Flush()); err != nil {
		t.Fatal(err)
	}
	if live, deleted, err := s.LogUsage(from); err != nil || deleted < 32<<10 {
		t.Errorf("LogUsage() = %d, %d, %v, want all entries deleted", live, deleted, err)
	}
}
