package cluster

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"github.com/quorate/quorate/raftlog"
)

// Stores are where a [Meta] keeps its raft log, its votes and its snapshots. A Meta is a replica of the meta group, the
// raft group for the cluster's metadata.
type Stores struct {
	Log       raft.LogStore
	Stable    raft.StableStore
	Snapshots raft.SnapshotStore
}

// BoltOptions tune the stores on disk. The zero value is ready to use.
type BoltOptions struct {
	// Fatal is called once when a write fails or hangs. It must end the process, because raft cannot recover from
	// either: a leader with a hung disk stays leader forever, and a failed write leaves the log in an unknown state.
	// Default: panic.
	Fatal func(error)

	// HungAfter is the timeout of a write. Default 5s.
	HungAfter time.Duration

	// Logger receives the snapshot store's warnings, and warnings about dropped corrupt data. Default: nothing is
	// logged.
	Logger *slog.Logger
}

func (o BoltOptions) withDefaults() BoltOptions {
	if o.Fatal == nil {
		o.Fatal = func(err error) { panic(err) }
	}
	if o.HungAfter == 0 {
		o.HungAfter = 5 * time.Second
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return o
}

// Bolt stores the meta group's raft log and stable state in one bolt file, which standard tools can open. The snapshots
// are in a directory next to it:
//
//	dir/raft.db          log and votes
//	dir/snapshots/<id>/  meta.json, and state.bin with the cluster's metadata as JSON
type Bolt struct {
	store     *raftboltdb.BoltStore
	snapshots raft.SnapshotStore
	stable    raft.StableStore
	watchdog  *watchdog
}

// OpenBolt opens or creates the meta group's stores in dir. It makes dir accessible only to its owner, because the
// metadata includes the apps' keys. Close the stores after closing the Meta.
//
// A corrupt snapshot or log entry is logged and dropped if the other files contain the same state. Any other corruption
// returns a [*raftlog.DamageError].
func OpenBolt(dir string, opts BoltOptions) (*Bolt, error) {
	opts = opts.withDefaults()
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("make the meta group's directory: %w", err)
	}
	if err := os.Chmod(dir, 0o700); err != nil {
		return nil, fmt.Errorf("close the meta group's directory to others: %w", err)
	}
	snaps, err := openSnapshots(dir, opts.Logger)
	if err != nil {
		return nil, err
	}
	survey, err := surveySnapshots(filepath.Join(dir, "snapshots"))
	if err != nil {
		return nil, err
	}
	path := filepath.Join(dir, "raft.db")
	var store *raftboltdb.BoltStore
	err = guardBolt(path, func() (err error) {
		// Keep the freelist on disk. Otherwise bolt rebuilds it by reading the file in its own goroutine, where a panic
		// on corrupt data cannot be recovered.
		options := &bbolt.Options{Timeout: lockTimeout, FreelistType: bbolt.FreelistMapType}
		if err = checkNames(path, options); err == nil {
			store, err = raftboltdb.New(raftboltdb.Options{Path: path, BoltOptions: options})
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("open the meta group's log %s: %w", path, err)
	}
	if err = guardBolt(path, checksumStable{store}.check); err == nil {
		err = errors.Join(salvage(checksumLog{store}, path, survey, opts.Logger), syncDir(dir))
	}
	if err != nil {
		return nil, errors.Join(err, store.Close())
	}
	b := &Bolt{store: store, snapshots: checksumSnapshots{snaps, filepath.Join(dir, "snapshots")}, watchdog: &watchdog{limit: opts.HungAfter, fatal: opts.Fatal}}
	// Raft stores a vote with two separate writes. GuardVotes combines them into one write.
	b.stable = raftlog.GuardVotes(watchedStable{StableStore: checksumStable{store}, watchdog: b.watchdog})
	return b, nil
}

// lockTimeout is how long OpenBolt waits for another process, such as one that is shutting down, to release the file
// lock.
const lockTimeout = 2 * time.Second

// Stores returns the stores to pass to [Open].
func (b *Bolt) Stores() Stores {
	return Stores{Log: watchedLog{LogStore: checksumLog{b.store}, watchdog: b.watchdog}, Stable: b.stable, Snapshots: b.snapshots}
}

// Close closes the file.
func (b *Bolt) Close() error { return b.store.Close() }

// watchedLog is a log store whose writes run under the watchdog.
type watchedLog struct {
	raft.LogStore
	watchdog *watchdog
}

func (l watchedLog) StoreLog(log *raft.Log) error {
	return l.watchdog.watch("append to", func() error { return l.LogStore.StoreLog(log) })
}

func (l watchedLog) StoreLogs(logs []*raft.Log) error {
	return l.watchdog.watch("append to", func() error { return l.LogStore.StoreLogs(logs) })
}

func (l watchedLog) DeleteRange(first, last uint64) error {
	return l.watchdog.watch("cut", func() error { return l.LogStore.DeleteRange(first, last) })
}

// watchedStable is a stable store whose writes run under the watchdog.
type watchedStable struct {
	raft.StableStore
	watchdog *watchdog
}

func (s watchedStable) Set(key, value []byte) error {
	return s.watchdog.watch("write a vote beside", func() error { return s.StableStore.Set(key, value) })
}

func (s watchedStable) SetUint64(key []byte, value uint64) error {
	return s.watchdog.watch("write a term beside", func() error { return s.StableStore.SetUint64(key, value) })
}

// watchdog ends the process when a write fails or takes too long.
type watchdog struct {
	limit time.Duration
	fatal func(error)
	once  sync.Once
}

func (w *watchdog) watch(doing string, write func() error) error {
	timer := time.AfterFunc(w.limit, func() {
		w.fail(fmt.Errorf("%s the meta group's log: the disk has not answered for %s", doing, w.limit))
	})
	defer timer.Stop()
	if err := write(); err != nil {
		w.fail(fmt.Errorf("%s the meta group's log: %w", doing, err))
		return err
	}
	return nil
}

func (w *watchdog) fail(err error) { w.once.Do(func() { w.fatal(err) }) }
