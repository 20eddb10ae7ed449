package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/raftlog"
)

// snapshotSurvey records which snapshots in a directory are intact and which are corrupt.
type snapshotSurvey struct {
	newest  string // directory of the newest intact snapshot; empty if there is none
	covered uint64 // that snapshot's index
	corrupt []corruptSnapshot
}

type corruptSnapshot struct {
	dir    string
	damage *raftlog.DamageError
}

// surveySnapshots reads all snapshots in a directory, which may be missing.
func surveySnapshots(dir string) (s snapshotSurvey, err error) {
	all, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return s, fmt.Errorf("list snapshots of the meta group: %w", err)
	}
	for _, entry := range all {
		if !entry.IsDir() || strings.HasSuffix(entry.Name(), tmpSuffix) {
			continue
		}
		path := filepath.Join(dir, entry.Name())
		meta, err := checkSnapshot(path)
		switch damage, isDamage := errors.AsType[*raftlog.DamageError](err); {
		case errors.Is(err, os.ErrNotExist): // a crash interrupted its deletion
		case isDamage:
			s.corrupt = append(s.corrupt, corruptSnapshot{path, damage})
		case err != nil:
			return s, fmt.Errorf("read a snapshot of the meta group: %w", err)
		case meta.Index > s.covered:
			s.newest, s.covered = path, meta.Index
		}
	}
	return s, nil
}

// checkRecoverable checks that the state in each corrupt snapshot can be rebuilt from the newest intact snapshot and
// the raft log. If a corrupt snapshot's state cannot be rebuilt, checkRecoverable returns that snapshot's corruption
// error. Dropping such a snapshot would lose entries that this node has acknowledged.
func (s snapshotSurvey) checkRecoverable(log raft.LogStore) error {
	for _, snapshot := range s.corrupt {
		term, index, ok := snapshotEnd(snapshot.dir)
		if !ok || index > s.covered && !logCovers(log, s.covered, index, term) {
			return snapshot.damage
		}
	}
	return nil
}

// logCovers reports whether the log has all entries in (after, index], and the last one has the given term. The term
// matters because a crash can leave a stale log that the leader's snapshot should have replaced.
func logCovers(log raft.LogStore, after, index, term uint64) bool {
	var l raft.Log
	for i := after + 1; i <= index; i++ {
		l = raft.Log{}
		if log.GetLog(i, &l) != nil {
			return false
		}
	}
	return l.Term == term
}

// salvage checks the raft log in the file at path. It drops a corrupt snapshot or log entry if the intact data contains
// the same state. If there is any other corruption, it returns an error and drops nothing.
func salvage(log checksumLog, path string, snaps snapshotSurvey, logger *slog.Logger) error {
	var lastCorrupt uint64
	var unrecoverable error
	err := guardBolt(path, func() (err error) {
		unrecoverable = snaps.checkRecoverable(log)
		lastCorrupt, err = log.check(snaps.covered)
		return err
	})
	if err := cmp.Or(unrecoverable, err); err != nil {
		return err
	}
	for _, snapshot := range snaps.corrupt {
		logger.Warn("a damaged snapshot of the meta group is removed: other files have all that it had", "damage", snapshot.damage.Err, "file", snapshot.damage.Path)
		// Rename the directory first. If a crash interrupts the removal, the next start finds tmpSuffix and removes the
		// rest.
		if err := errors.Join(os.Rename(snapshot.dir, snapshot.dir+tmpSuffix), syncDir(filepath.Dir(snapshot.dir)), os.RemoveAll(snapshot.dir+tmpSuffix)); err != nil {
			return fmt.Errorf("remove a damaged snapshot of the meta group: %w", err)
		}
	}
	if lastCorrupt == 0 {
		return nil
	}
	// If no entry is left, raft takes the last index and term from the snapshot.
	logger.Warn("the meta group's log is cut up to a damaged entry, which a snapshot covers", "file", path, "index", lastCorrupt, "snapshot", snaps.covered)
	return guardBolt(path, func() error {
		if err := log.DeleteRange(0, lastCorrupt); err != nil {
			return err
		}
		left, err := log.check(snaps.covered)
		if err == nil && left > 0 {
			err = fmt.Errorf("entry %d cannot be deleted: %w", left, ErrDamaged)
		}
		return err
	})
}
