package raftlog

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/internal/throttle"
)

// ErrFormat is the cause when the stores were written by a newer program.
var ErrFormat = errors.New("raftlog: unknown format version")

// ErrLogMissing reports that the state store exists but the log store does not. Votes and acknowledged entries are
// lost, so continuing would violate Raft's guarantees.
var ErrLogMissing = errors.New("raftlog: the state store is there, the log store is not")

// slowFactor is how many times WriteLimit a flush or an install may take.
const slowFactor = 6

// Stores are a node's two Pebble stores, which all its shards share.
//
// # The log store
//
// The log store holds every shard's entries and votes, so one sync of its write-ahead log serves all shards that are
// waiting. With 64 shards that append one entry each, the throughput is 15 times as high as with a separate BoltDB file
// for each shard. A plain write-ahead log for each shard beats this store only with few shards and large batches. In
// that case the plain logs are 1.2 to 3 times cheaper.
//
// Commands are written to Pebble without a sync, and one goroutine syncs them later: see [Eager]. So Raft can read the
// commands at once, and they stay in order with votes and truncations. A queue in front of Pebble would provide
// neither.
//
// # The state store
//
// The state store holds the shards' rows, and has no write-ahead log. The Raft log already serves that purpose. A
// write-ahead log of its own would write each change twice, only to shorten the replay after a crash. That would pay
// off only if replays took longer than a failover.
//
// The Raft log must therefore keep every entry that the flushed state does not include yet. Raft's requests to delete
// entries do not always respect this rule. Raft counts no-ops as applied, although they never reach the state. So
// Raft's applied index can be ahead of the state's, and Raft might request the deletion of an entry that a restart
// needs.
//
// # Sizes
//
//   - Small memtables keep the total memory of three busy nodes below 600 MB. The log store has the smaller memtable,
//     because nothing in that memtable is overwritten, and because its content must be replayed at startup.
//   - The cache of recent entries is small too. At 64 MiB it took 120 MB of heap with 16 shards, and sending messages
//     was no faster than with the small cache. A larger cache helps only if followers often need entries that the small
//     one has already dropped.
//   - Level 0 of the state store is compacted after 12 flushes. Compared with 6 flushes, that saves 15 % of the CPU
//     time of sending a message. In exchange, the throughput of message history reads is 6 to 28 % lower right after
//     heavy writing.
//
// # Failures
//
// Any error, or a write that exceeds Options.WriteLimit, ends the process. Timing out and continuing would be unsafe,
// because the late write might reach the disk after its Raft index has been reused. Waiting for the write would be no
// better: a leader with a hung disk keeps sending heartbeats, so no other replica replaces it (TestHungDisk,
// TestWatchdog).
type Stores struct {
	opts     Options
	fs       *recyclingFS
	stageDir string // the directory for incoming snapshots
	created  bool   // Open found no stores, and created them

	log, state               *pebble.DB
	stateOpts                *pebble.Options
	logMonitor, stateMonitor storeMonitor
	cache                    *blockCache
	compactions              *compactions
	pacer                    *throttle.Limiter

	failure  *fatalState
	watchdog *watchdog
	shared   struct { // flushes and syncs that concurrent callers share
		flusher flusher
		syncer  syncer
	}
	counters counters
	errs     chan error    // capacity 1; errors from Pebble's goroutines, which hold Pebble's locks
	closing  chan struct{} // closed when Close begins
	closed   chan struct{} // closed when the stores are closed
	running  sync.WaitGroup

	mu struct {
		sync.Mutex
		groups    map[uint32]*Group
		snapshots map[uint32]*Snapshots
	}
	recentLimit atomic.Int64 // the current limit of each shard's entry cache, in bytes
}

// Open opens the stores in dir/log and dir/state, and creates them if they do not exist. If Open creates dir, it also
// syncs dir. A caller that creates dir itself must also sync it. Open deletes any snapshots that an earlier process was
// still receiving.
func Open(dir string, fs vfs.FS, opts Options) (*Stores, error) {
	opts = opts.withDefaults()
	if err := opts.validate(); err != nil {
		return nil, fmt.Errorf("open stores in %s: %w", dir, err)
	}
	tick := min(opts.WriteLimit/20, opts.StallLimit/4)
	s := &Stores{
		opts:        opts,
		fs:          &recyclingFS{FS: fs},
		stageDir:    fs.PathJoin(dir, "stage"),
		cache:       newBlockCache(opts),
		compactions: newCompactions(opts.Compactions),
		failure:     newFatalState(opts.Fatal),
		watchdog:    newWatchdog(max(tick, time.Millisecond)),
		errs:        make(chan error, 1),
		closing:     make(chan struct{}),
		closed:      make(chan struct{}),
	}
	s.mu.groups, s.mu.snapshots = map[uint32]*Group{}, map[uint32]*Snapshots{}
	s.recentLimit.Store(int64(opts.RecentBytes))
	s.pacer = throttle.NewLimiter(opts.Processors, s.counters.appends.Load)
	s.shared.syncer.wake = make(chan struct{}, 1)
	s.logMonitor.init("log", s)
	s.stateMonitor.init("state", s)
	if err := catchFatal(func() error { return s.open(dir) }); err != nil {
		s.cache.Unref()
		return nil, fmt.Errorf("open stores in %s: %w", dir, err)
	}
	s.FitCache()
	s.logMonitor.opened.Store(true)
	s.stateMonitor.opened.Store(true)
	s.compactions.wakeAll()
	s.running.Go(s.run)
	s.running.Go(func() { s.shared.syncer.run(s) })
	return s, nil
}

func (s *storeMonitor) init(name string, stores *Stores) {
	s.name, s.logger, s.failure, s.errs = name, stores.opts.Logger, stores.failure, stores.errs
	s.space.freeSpace = stores.opts.Room
}

func (s *Stores) open(dir string) (err error) {
	logDir, stateDir := s.fs.PathJoin(dir, "log"), s.fs.PathJoin(dir, "state")
	if !s.opts.ReadOnly { // a read-only open accepts a corrupt tail, and reads the rest
		if err := checkTails(s.fs, dir); err != nil {
			return err
		}
	}
	// Open Pebble before creating anything else in dir. Pebble creates dir, and syncs the parents only of directories
	// that it has created itself.
	s.log, err = pebble.Open(logDir, s.logOptions(s.fs))
	if err != nil {
		return fmt.Errorf("open log store: %w", err)
	}
	if err := s.checkFormat(stateDir); err != nil {
		return errors.Join(err, s.log.Close())
	}
	s.stateOpts = s.stateOptions(s.fs)
	s.state, err = pebble.Open(stateDir, s.stateOpts)
	if err != nil {
		return errors.Join(fmt.Errorf("open state store: %w", err), s.log.Close())
	}
	if s.opts.ReadOnly {
		return nil
	}
	if err := s.clearStage(); err != nil {
		return errors.Join(err, s.state.Close(), s.log.Close())
	}
	return nil
}

// checkFormat reads the version of the stores, or writes it if they are new.
func (s *Stores) checkFormat(stateDir string) error {
	value, closer, err := s.log.Get(formatKey())
	switch {
	case err == nil:
		defer func() { _ = closer.Close() }()
		if len(value) != 1 || value[0] != formatVersion {
			return fmt.Errorf("%w: % x, expected %d", ErrFormat, value, formatVersion)
		}
		return nil
	case !errors.Is(err, pebble.ErrNotFound):
		return fmt.Errorf("read format version: %w", err)
	}
	if names, err := s.fs.List(stateDir); err == nil && len(names) > 0 || s.opts.ReadOnly {
		return ErrLogMissing
	}
	s.created = true
	// The flush starts a new write-ahead log. A store's first write-ahead log uses an older format, in which corruption
	// cannot be detected.
	return errors.Join(s.log.Set(formatKey(), []byte{formatVersion}, pebble.Sync), s.log.Flush())
}

// clearStage creates the stage directory, and deletes the staged files of an earlier process.
func (s *Stores) clearStage() error {
	if err := s.fs.MkdirAll(s.stageDir, 0o755); err != nil {
		return fmt.Errorf("make %s: %w", s.stageDir, err)
	}
	names, err := s.fs.List(s.stageDir)
	if err != nil {
		return fmt.Errorf("list %s: %w", s.stageDir, err)
	}
	for _, name := range names {
		if !strings.HasPrefix(name, stagePrefix) {
			continue
		}
		if err := s.fs.Remove(s.fs.PathJoin(s.stageDir, name)); err != nil {
			return fmt.Errorf("delete old snapshot: %w", err)
		}
	}
	return nil
}

// State returns the state store. It has no write-ahead log, so batches are committed with pebble.NoSync. They reach the
// disk in commit order, at the next [Stores.Flush] or automatic flush. Callers must stop using the store before Close.
func (s *Stores) State() *pebble.DB { return s.state }

// Pacer returns the limiter that throttles the node's bulk (background) work while Raft entries are being appended.
// Outgoing snapshots use it too.
func (s *Stores) Pacer() *throttle.Limiter { return s.pacer }

// Group returns a shard's raft log and stable state; there is one for each
// shard.
func (s *Stores) Group(shard uint32) (*Group, error) {
	s.mu.Lock()
	g := s.mu.groups[shard]
	s.mu.Unlock()
	if g != nil {
		return g, nil
	}
	opened, err := openGroup(s, shard)
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	g = s.mu.groups[shard]
	if g == nil {
		g, s.mu.groups[shard] = opened, opened
	}
	s.recentLimit.Store(int64(min(s.opts.RecentBytes, s.opts.RecentTotalBytes/len(s.mu.groups))))
	s.mu.Unlock()
	for _, g := range s.allGroups() {
		g.trimRecent(int(s.recentLimit.Load()))
	}
	return g, nil
}

func (s *Stores) allGroups() []*Group {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.mu.groups))
}

// Err returns the error that was given to Options.Fatal, or nil.
func (s *Stores) Err() error { return s.failure.err() }

// Close waits for the operations in flight, flushes the state and closes both stores. The Raft instances, state
// machines and snapshot readers must be closed first.
func (s *Stores) Close() error {
	idle, first := s.watchdog.close()
	if !first {
		return ErrClosed
	}
	close(s.closing)
	<-idle
	defer s.running.Wait()
	defer close(s.closed)
	if s.logMonitor.broken.Load() || s.stateMonitor.broken.Load() {
		return s.failure.err() // Pebble has failed with its locks held, so closing it would block
	}
	err := errors.Join(catchFatal(s.flushBeforeClose), s.state.Close(), s.log.Close())
	s.cache.Unref()
	return err
}

// flushBeforeClose flushes the state, so that raft has fewer entries to replay at the next start.
func (s *Stores) flushBeforeClose() error {
	if s.opts.ReadOnly {
		return nil
	}
	select {
	case <-s.failure.failed:
		return nil
	default:
		return s.flushState()
	}
}

// run monitors the stores until they are closed. It handles timeouts, Pebble's background errors and write stalls, and
// resumes paused compactions.
func (s *Stores) run() {
	ticker := time.NewTicker(s.watchdog.tick)
	defer ticker.Stop()
	limit := s.watchdog.ticks(s.opts.StallLimit)
	for {
		select {
		case <-s.closed:
			return
		case err := <-s.errs:
			_ = s.failure.fail(err)
		case <-ticker.C:
			if log, state := s.logMonitor.space.resume(), s.stateMonitor.space.resume(); log || state {
				s.compactions.wakeAll()
			}
			if err := s.watchdog.advance(); err != nil {
				_ = s.failure.fail(err)
			}
			logStalled, stateStalled := s.logMonitor.stall.advance(limit), s.stateMonitor.stall.advance(limit)
			if logStalled || stateStalled {
				s.counters.stalls.Add(1)
				s.opts.Logger.Warn("writes are held back", "log", logStalled, "state", stateStalled)
				s.opts.Stalled()
			}
		}
	}
}

// commit writes a batch to the log store, and returns once the batch is on disk.
func (s *Stores) commit(op DiskOp, b *pebble.Batch) error {
	defer s.counters.syncTime.since(time.Now())
	return s.runDurable(op, s.opts.WriteLimit, func() error { return b.Commit(s.opts.faults.sync()) })
}

// runDurable runs a disk write under the watchdog, which enforces the given time limit. Any error is fatal.
func (s *Stores) runDurable(op DiskOp, limit time.Duration, work func() error) error {
	if err := s.failure.err(); err != nil {
		return err
	}
	slot, err := s.watchdog.begin(op, limit)
	if err != nil {
		return err
	}
	defer s.watchdog.end(slot)
	s.opts.Disk(op)
	if err := catchFatal(work); err != nil {
		return s.failure.fail(fmt.Errorf("%s: %w", op, err))
	}
	s.opts.Disk(op)
	return s.failure.err() // the operation fails if the watchdog has fired meanwhile
}

// runWatched runs an operation under the watchdog, so that Close waits for it. Any error is fatal unless
// isExpectedError accepts it.
func (s *Stores) runWatched(op DiskOp, work func() error) error {
	if err := s.failure.err(); err != nil {
		return err
	}
	slot, err := s.watchdog.begin(op, s.opts.WriteLimit)
	if err != nil {
		return err
	}
	defer s.watchdog.end(slot)
	err = catchFatal(work)
	if err != nil && !isExpectedError(err) {
		return s.failure.fail(err)
	}
	return err
}
