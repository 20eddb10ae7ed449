package raftlog

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/clock"
)

// recycling is the file system of the log store. Pebble writes a new write-ahead log over an old
// one, which makes syncs cheaper, and leaves old entries behind the new ones.
type recycling struct {
	vfs.FS
	off atomic.Bool // old files are deleted instead
}

// ReuseForWrite implements vfs.FS.
func (r *recycling) ReuseForWrite(oldname, newname string, category vfs.DiskWriteCategory) (vfs.File, error) {
	if !r.off.Load() {
		return r.FS.ReuseForWrite(oldname, newname, category)
	}
	if err := r.Remove(oldname); err != nil {
		return nil, err
	}
	return r.Create(newname, category)
}

// Unwrap implements vfs.FS.
func (r *recycling) Unwrap() vfs.FS { return r.FS }

// recycledLogs is more files than Pebble keeps for that.
const recycledLogs = 8

// Purge writes both stores anew, so that no file has what was deleted or replaced before the
// call. It takes as long as that does, and must return before Close is called.
func (s *Stores) Purge(ctx context.Context) error {
	for !s.fs.off.CompareAndSwap(false, true) { // one at a time
		if err := clock.Sleep(ctx, time.Second); err != nil {
			return err
		}
	}
	defer s.fs.off.Store(false)
	for range recycledLogs {
		if err := errors.Join(s.log.Set(formatKey(), []byte{formatVersion}, pebble.NoSync), s.log.Flush()); err != nil {
			return fmt.Errorf("begin a new write-ahead log: %w", err)
		}
	}
	for side, db := range map[*side]*pebble.DB{&s.logSide: s.log, &s.stateSide: s.state} {
		// A table that is alone would only be moved, with the keys of what it deletes. The second
		// time all lie at the bottom, under two deletions of keys that nobody has.
		first, last := []byte{0}, []byte{0xff, 0xff, 0xff, 0xff}
		for range 2 {
			if err := cmp.Or(db.Delete(first, pebble.NoSync), db.Delete(last, pebble.NoSync), side.space.compact(ctx, db, first, last)); err != nil {
				return fmt.Errorf("compact the stores: %w", err)
			}
		}
		if err := awaitDeletion(ctx, db, s.fs, s.fs.PathJoin(s.fs.PathDir(s.stage), side.name)); err != nil {
			return err
		}
	}
	return nil
}

// awaitDeletion waits until the tables are gone that a store has replaced so far. Pebble deletes them in
// the background, once their last reader is done.
func awaitDeletion(ctx context.Context, db *pebble.DB, fs vfs.FS, dir string) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	old, err := fs.List(dir)
	for err == nil {
		var levels [][]pebble.SSTableInfo
		levels, err = db.SSTables()
		live := map[string]bool{}
		for _, table := range slices.Concat(levels...) {
			live[table.BackingSSTNum.String()+".sst"] = true
		}
		old = slices.DeleteFunc(old, func(name string) bool {
			_, err := fs.Stat(fs.PathJoin(dir, name))
			return live[name] || !strings.HasSuffix(name, ".sst") || errors.Is(err, os.ErrNotExist)
		})
		if len(old) == 0 {
			break
		}
		if clock.Sleep(ctx, 100*time.Millisecond) != nil {
			return fmt.Errorf("%d old tables in %s are still read, by a backup or a move", len(old), dir)
		}
	}
	if err != nil {
		return err
	}
	return SyncDir(fs, dir)
}
