package raftlog

import (
	"errors"
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// Half of 8 MiB change, and the change is still in memory.
func TestStateUsage(t *testing.T) {
	const rows, mib = 2048, 1 << 20
	key := func(i int) []byte { return []byte{1, byte(i >> 8), byte(i)} }
	for name, c := range map[string]struct {
		change  func(db *pebble.DB, i int) error
		deletes bool
	}{
		"deleted":      {func(db *pebble.DB, i int) error { return db.Delete(key(i), pebble.NoSync) }, true},
		"small ranges": {func(db *pebble.DB, i int) error { return db.DeleteRange(key(i), key(i+1), pebble.NoSync) }, true},
		"emptied":      {func(db *pebble.DB, i int) error { return db.Set(key(i), []byte{1}, pebble.NoSync) }, true},
		"replaced":     {func(db *pebble.DB, i int) error { return db.Set(key(i), make([]byte, 4096), pebble.NoSync) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := openStores(t, vfs.NewMem(), Options{MemTableBytes: 20 * mib})
			defer closeStores(t, s)
			var err error
			random, value := rand.NewChaCha8([32]byte{}), make([]byte, 4096)
			for i := range rows {
				_, _ = random.Read(value)
				err = errors.Join(err, s.state.Set(key(i), value, pebble.NoSync))
			}
			err = errors.Join(err, s.Flush())
			for i := 0; i < rows; i += 2 {
				err = errors.Join(err, c.change(s.state, i))
			}
			if err != nil {
				t.Fatal(err)
			}
			aboutHalf := func(bytes uint64) bool { return bytes > 2*mib && bytes < 6*mib }
			if u, err := s.StateUsage(t.Context()); err != nil || !aboutHalf(u.Live) || aboutHalf(u.Deleted) != c.deletes {
				t.Errorf("StateUsage() = %+v, %v", u, err)
			}
			if err := s.CompactState(t.Context()); err != nil {
				t.Fatal(err)
			}
			if u, err := s.StateUsage(t.Context()); err != nil || u.Deleted != 0 || aboutHalf(u.Disk) != c.deletes {
				t.Errorf("after CompactState, StateUsage() = %+v, %v", u, err)
			}
		})
	}
}

func TestReclaimingIsPaced(t *testing.T) {
	var observe func() // called while a compaction writes
	s := openStores(t, vfs.NewMem(), Options{Room: func() uint64 {
		if observe != nil {
			observe()
		}
		return 1 << 40
	}})
	defer closeStores(t, s)
	if !s.logPacing().urgent() {
		t.Error("ordinary compactions of the log are paced")
	}
	for _, c := range []struct {
		db    *pebble.DB
		guard *spaceGuard
		pace  *pacing
	}{{s.log, &s.logMonitor.space, s.logPacing()}, {s.state, &s.stateMonitor.space, s.statePacing()}} {
		if err := errors.Join(c.db.Set([]byte{1}, nil, pebble.NoSync), c.db.Flush(), c.db.Set([]byte{1}, nil, pebble.NoSync)); err != nil {
			t.Fatal(err)
		}
		paced := false
		observe = func() { paced = c.guard.hasPacedWaiter() && !c.pace.urgent() }
		if err := c.guard.compactPaced(t.Context(), c.db, []byte{0}, aboveAllKeys()); err != nil || !paced {
			t.Errorf("compactPaced() = %v, paced: %t", err, paced)
		}
	}
}
