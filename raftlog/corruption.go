package raftlog

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// DamageError reports that a file of a store is corrupt.
type DamageError struct {
	Path   string
	Shards []uint32 // the shards that have data in the file
	Err    error

	keys KeyRange // the file's key range; End is inclusive
}

// Error implements error.
func (e *DamageError) Error() string {
	if len(e.Shards) == 0 {
		return fmt.Sprintf("%s is damaged, and all shards of this node need it: %v", e.Path, e.Err)
	}
	return fmt.Sprintf("%s is damaged, with data of the shards %v: %v", e.Path, e.Shards, e.Err)
}

// Unwrap returns the store's original error.
func (e *DamageError) Unwrap() error { return e.Err }

// IsDamage reports whether err is caused by corrupt data on disk, so that a retry would fail again.
func IsDamage(err error) bool {
	if joined, ok := errors.AsType[interface {
		error
		Unwrap() []error
	}](err); ok && slices.ContainsFunc(joined.Unwrap(), IsDamage) {
		return true
	}
	return errors.As(err, new(*DamageError)) || pebble.IsCorruptionError(err) || errors.Is(err, errEntry) || errors.Is(err, errVote) || errors.Is(err, ErrHole)
}

// Explain adds the affected shards to an error about a corrupt table, and returns other errors unchanged. The parameter
// shards maps each shard to its key range in the state store.
func Explain(err error, shards map[uint32]KeyRange) error {
	e, ok := errors.AsType[*DamageError](err)
	if info := pebble.ExtractDataCorruptionInfo(err); !ok && info != nil {
		e = newDamageError(*info)
	} else if !ok {
		return err
	}
	if e.keys.End == nil { // the file is not a table
		return e
	}
	named := &DamageError{Path: e.Path, Err: e.Err, keys: e.keys}
	for shard, rows := range shards {
		shardRanges := []KeyRange{rows}
		if filepath.Base(filepath.Dir(e.Path)) == "log" {
			lower, upper := entryBounds(shard)
			shardRanges = []KeyRange{{lower, upper}, {stableKey(shard, nil), stableKey(shard+1, nil)}}
		}
		if slices.ContainsFunc(shardRanges, func(r KeyRange) bool {
			return bytes.Compare(r.Start, e.keys.End) <= 0 && bytes.Compare(e.keys.Start, r.End) < 0
		}) {
			named.Shards = append(named.Shards, shard)
		}
	}
	slices.Sort(named.Shards)
	return named
}

func newDamageError(info pebble.DataCorruptionInfo) *DamageError {
	return &DamageError{Path: info.Path, Err: info.Details, keys: KeyRange{info.Bounds.Start, info.Bounds.End.Key}}
}

// Check reads every table of both stores from disk, bypassing the block cache. It returns a [*DamageError] for the
// first corrupt table. It calls the function pace with the size of each table. That function is allowed to sleep, and
// can return an error to stop the check.
func (s *Stores) Check(ctx context.Context, pace func(size uint64) error) error {
	for i, db := range []*pebble.DB{s.log, s.state} {
		levels, err := db.SSTables()
		if err != nil {
			return fmt.Errorf("list the tables of a store: %w", err)
		}
		for _, t := range slices.Concat(levels...) {
			path := s.fs.PathJoin(s.fs.PathDir(s.stageDir), []string{"log", "state"}[i], t.BackingSSTNum.String()+".sst")
			f, err := s.fs.Open(path)
			if err != nil {
				continue // a compaction has removed the table meanwhile
			}
			if err := readTable(ctx, s, f, (*sstable.Reader).ValidateBlockChecksums); err != nil {
				return &DamageError{Path: path, Err: err, keys: KeyRange{t.Smallest.UserKey, t.Largest.UserKey}}
			}
			if err := pace(t.Size); err != nil {
				return err
			}
		}
	}
	return nil
}

// readTable opens f as a table, bypassing the block cache, and passes it to the function read. It closes f.
func readTable(ctx context.Context, s *Stores, f vfs.File, read func(*sstable.Reader) error) error {
	readable, err := sstable.NewSimpleReadable(f)
	if err != nil {
		return errors.Join(err, f.Close())
	}
	table, err := sstable.NewReader(context.WithoutCancel(ctx), readable, s.stateOpts.MakeReaderOptions())
	if err != nil {
		return errors.Join(err, readable.Close())
	}
	return errors.Join(read(table), table.Close())
}
