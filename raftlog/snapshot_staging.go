package raftlog

import (
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2/objstorage/objstorageprovider"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"
)

const (
	// stagePrefix begins the names of staged files. Open deletes leftover ones.
	stagePrefix = "stage-"

	// bottomLevel is the level whose options are used to write staged tables. An ingested shard ends up there.
	bottomLevel = 6
)

// stage is an incoming snapshot. It writes the stream's rows to tables that the state store can ingest directly.
type stage struct {
	snapshots *Snapshots
	meta      Meta
	name      string
	decoder   *decoder

	files   []string // the tables, in order of their keys
	table   *sstable.Writer
	written int // bytes in the open table
	rows    int
}

func (p *Snapshots) newStage(meta Meta) *stage {
	p.mu.Lock()
	p.mu.made++
	name := fmt.Sprintf("%s%d-%d", stagePrefix, p.shard, p.mu.made)
	p.mu.Unlock()
	st := &stage{snapshots: p, meta: meta, name: name}
	st.decoder = newDecoder(streamHead{Index: meta.Index, Term: meta.Term, Range: p.bounds}, st.row)
	return st
}

// write decodes the next part of the stream.
func (st *stage) write(p []byte) error { return st.decoder.write(p) }

// row writes the next row to the open table. The decoder has already checked the key order.
func (st *stage) row(key, value []byte) error {
	if st.rows == 0 {
		if err := st.checkRecord(key, value); err != nil {
			return err
		}
	}
	st.rows++
	if st.table == nil {
		if err := st.openTable(); err != nil {
			return err
		}
	}
	if err := st.table.Set(key, value); err != nil {
		return fmt.Errorf("write staged table: %w", err)
	}
	st.written += len(key) + len(value)
	if st.written >= st.snapshots.stores.opts.stageTableBytes {
		return st.closeTable()
	}
	return nil
}

// checkRecord verifies the snapshot's first row. That row is the state's record, which holds the index and term of the
// last applied entry. The leader has also announced an index and a term in its request. Raft relies on the
// announcement, and the state machine relies on the record, so they must agree.
func (st *stage) checkRecord(key, value []byte) error {
	meta, ok, err := st.snapshots.decodeMeta(key, value)
	if err != nil {
		return fmt.Errorf("read the record of the state: %w", err)
	}
	if !ok || meta.Index != st.meta.Index || meta.Term != st.meta.Term {
		return fmt.Errorf("%w: its record says index %d, term %d, announced were %d, %d", errStream, meta.Index, meta.Term, st.meta.Index, st.meta.Term)
	}
	return nil
}

func (st *stage) openTable() error {
	s := st.snapshots.stores
	path := s.fs.PathJoin(s.stageDir, fmt.Sprintf("%s-%d.sst", st.name, len(st.files)))
	file, err := s.stateOpts.FS.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return fmt.Errorf("make staged table: %w", err)
	}
	st.files = append(st.files, path)
	// Sync in increments. One sync of a whole table would delay the log's syncs.
	file = vfs.NewSyncingFile(file, vfs.SyncingFileOptions{BytesPerSync: s.stateOpts.BytesPerSync})
	options := s.stateOpts.MakeWriterOptions(bottomLevel, s.state.TableFormat())
	st.table = sstable.NewWriter(objstorageprovider.NewFileWritable(file), options)
	st.written = 0
	return nil
}

func (st *stage) closeTable() error {
	table := st.table
	st.table = nil
	if err := table.Close(); err != nil {
		return fmt.Errorf("finish staged table: %w", err)
	}
	return nil
}

// finish checks that the stream is complete, and syncs and closes the last table.
func (st *stage) finish() error {
	err := st.decoder.close()
	if st.table != nil {
		err = errors.Join(err, st.closeTable())
	}
	return err
}

// abandon discards everything received so far.
func (st *stage) abandon() {
	if st.table != nil {
		_ = st.closeTable() // only to close the file, which is deleted next
	}
	st.remove()
}

// remove deletes the tables that the store has not ingested. A file that cannot be deleted now is deleted at the next
// start.
func (st *stage) remove() {
	s := st.snapshots.stores
	for _, path := range st.files {
		if err := s.fs.Remove(path); err != nil {
			s.opts.Logger.Warn("staged table not deleted", "shard", st.snapshots.shard, "error", err)
		}
	}
	st.files = nil
}
