package cluster

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"
)

// ReadTable reads a stopped node's copy of the cluster's metadata from the directory that was passed to OpenBolt. It
// writes nothing. The last changes in the table may be uncommitted.
func ReadTable(dir string) (t *Table, err error) {
	defer func() {
		if damage := recover(); damage != nil { // bolt panics on corrupt data
			err = fmt.Errorf("read the meta group in %s: its data are damaged: %v", dir, damage)
		}
	}()
	snaps, err := surveySnapshots(filepath.Join(dir, "snapshots"))
	if err != nil {
		return nil, err
	}
	rec := &record{Version: recordVersion}
	if snaps.newest != "" {
		if rec, err = readRecord(filepath.Join(snaps.newest, "state.bin")); err != nil {
			return nil, fmt.Errorf("read the meta group's snapshot %s: %w", snaps.newest, err)
		}
	}
	path := filepath.Join(dir, "raft.db")
	log, err := raftboltdb.New(raftboltdb.Options{Path: path, BoltOptions: &bbolt.Options{Timeout: lockTimeout, ReadOnly: true}})
	if err != nil {
		return nil, fmt.Errorf("open the meta group's log %s: %w", path, err)
	}
	if err = snaps.checkRecoverable(checksumLog{log}); err == nil {
		t, err = replay(newTable(rec), checksumLog{log}, snaps.covered)
	}
	return t, errors.Join(err, log.Close())
}

// TableIn reads a node's table from its stores before raft starts. The last changes in the table may be uncommitted.
func TableIn(stores Stores) (*Table, error) {
	rec, covered := &record{Version: recordVersion}, uint64(0)
	list, err := stores.Snapshots.List()
	if err != nil {
		return nil, fmt.Errorf("list snapshots of the meta group: %w", err)
	}
	if len(list) > 0 {
		meta, data, err := stores.Snapshots.Open(list[0].ID)
		if err != nil {
			return nil, fmt.Errorf("open a snapshot of the meta group: %w", err)
		}
		if rec, err = readAll(data); err != nil {
			return nil, fmt.Errorf("read a snapshot of the meta group: %w", err)
		}
		covered = meta.Index
	}
	return replay(newTable(rec), stores.Log, covered)
}

// replay applies to t the commands in the raft log whose index is above the given one, and returns the resulting table.
func replay(t *Table, log raft.LogStore, after uint64) (*Table, error) {
	first, err := log.FirstIndex()
	if err != nil {
		return nil, fmt.Errorf("find the beginning of the meta group's log: %w", err)
	}
	last, err := log.LastIndex()
	if err != nil {
		return nil, fmt.Errorf("find the end of the meta group's log: %w", err)
	}
	for i := max(first, after+1); i <= last && last > 0; i++ {
		var l raft.Log
		if err := log.GetLog(i, &l); err != nil {
			return nil, fmt.Errorf("read entry %d of the meta group's log: %w", i, err)
		}
		if l.Type != raft.LogCommand {
			continue
		}
		c, err := decodeCommand(l.Data)
		if err != nil {
			return nil, fmt.Errorf("read entry %d of the meta group's log: %w", i, err)
		}
		t, _ = t.apply(i, c)
	}
	return t, nil
}

func readRecord(path string) (*record, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	return readAll(f)
}

func readAll(f io.ReadCloser) (*record, error) {
	data, err := io.ReadAll(io.LimitReader(f, maxRecordBytes+1))
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	return decodeRecord(data)
}

// ReadSnapshotTable reads the newest snapshot in the directory that was passed to OpenBolt. Unlike [ReadTable], it
// works while the node runs. The result then lags behind the running node's table by about [Options.SnapshotDelay].
func ReadSnapshotTable(dir string) (*Table, error) {
	snaps, err := surveySnapshots(filepath.Join(dir, "snapshots"))
	if err != nil {
		return nil, err
	}
	if snaps.newest == "" {
		return nil, fmt.Errorf("%s has no snapshot of the meta group yet: try again, or stop the node", dir)
	}
	rec, err := readRecord(filepath.Join(snaps.newest, "state.bin"))
	if err != nil {
		return nil, fmt.Errorf("read the meta group's snapshot %s: %w", snaps.newest, err)
	}
	return newTable(rec), nil
}
