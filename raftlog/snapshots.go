package raftlog

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"
)

// ErrStale is returned when a snapshot is not newer than the state.
var ErrStale = errors.New("raftlog: the snapshot is not newer than the state")

// ErrUnknownSnapshot is returned by Open for a snapshot that is not there.
var ErrUnknownSnapshot = errors.New("raftlog: no such snapshot")

// liveID is the ID of the snapshot that always exists: the current state.
const liveID = "live"

// KeyRange is a shard's part of the state store, from Start up to but not
// including End.
type KeyRange struct{ Start, End []byte }

func (r KeyRange) contains(key []byte) bool {
	return bytes.Compare(key, r.Start) >= 0 && bytes.Compare(key, r.End) < 0
}

// Meta is the position of a state in the raft log.
type Meta struct {
	Index, Term        uint64 // of the last applied entry
	ConfigurationIndex uint64
	Configuration      raft.Configuration
}

// MetaReader decodes the record of a shard's state. The record is the first row of the shard's key range, and holds its
// [Meta]. MetaReader returns false if the row is not such a record, for example while the state is still empty.
type MetaReader func(key, value []byte) (Meta, bool, error)

// Installer is implemented by the reader of a received snapshot. Raft may wrap that reader in a raft.ReadCloserWrapper.
// FSM.Restore must unwrap it, and call Install instead of reading.
type Installer interface {
	// Install replaces the shard's state with the snapshot. The change is atomic, and on disk when Install returns. If
	// the snapshot is not newer than the state, Install changes nothing and returns ErrStale.
	Install() error
}

// Snapshots is one shard's raft.SnapshotStore. It holds no data, because snapshot files would double
// the disk space and the writes.
//
// The only snapshot is the state itself, which is the shard's key range. The first row of that range, called the
// record, holds the index, the term and the Raft configuration. List reports that record. Taking a snapshot means
// flushing the state. The sink does that when it is closed, so an FSM's Persist has nothing to do.
//
// If a follower needs entries that the leader's log no longer has, the follower gets the whole key range:
//
//  1. Open streams the record and the rows through one iterator. It cannot use a Pebble snapshot, because a concurrent
//     install empties open Pebble snapshots, but does not affect iterators (TestStreamWhileInstalled,
//     TestPebbleSnapshotIsEmptied).
//  2. The follower's sink writes the rows as tables beside the stores. The tables are synced in pieces, because one
//     large sync would delay the syncs of the log.
//  3. The install ingests the tables over the range, which is atomic and uses no memtable. The state store is flushed
//     before the ingest, which would otherwise block the commits of all shards (TestInstallFlushesFirst). The store is
//     flushed again afterwards, so that nothing is only in memory (TestInstallSurvivesPowerCut).
//  4. Raft clears the follower's log, because the log store declares itself monotonic. If the log were not cleared, the
//     snapshot would be sent again and again (TestLogAfterInstall, TestClearable). If the log has the snapshot's last
//     entry, all later entries are kept, since the follower might have acknowledged them.
//
// The leader keeps its log from the snapshot's index on, during the transfer and for twice the transfer's duration
// afterwards: see [Snapshots.OldestTransfer]. The leader stops keeping those entries early if data is erased, if the
// disk is full, or if the receiver is too slow.
type Snapshots struct {
	stores     *Stores
	group      *Group
	shard      uint32
	bounds     KeyRange
	decodeMeta MetaReader

	removed                 atomic.Bool   // the shard was removed: its rows are deleted, or belong to another shard
	maxSeen, maxSeenDurable atomic.Uint64 // the highest applied index read so far, in each [view]

	mu struct {
		sync.Mutex
		made   uint64            // counts stages, to give each a unique name
		staged map[string]*stage // completely received, not yet installed

		transfers []*transfer // outgoing, whose followers may still need the log
	}
}

var _ raft.SnapshotStore = (*Snapshots)(nil)

// Snapshots returns a shard's snapshot store, and ties the shard's raft log to the shard's state. From then on, old
// entries are deleted only after the state is flushed. Snapshots also clears a stale log that a crash has left behind.
// It returns ErrHole if entries are missing between the state and the log. Call it after Group and before raft is
// started.
func (s *Stores) Snapshots(shard uint32, bounds KeyRange, meta MetaReader) (*Snapshots, error) {
	group, err := s.Group(shard)
	if err != nil {
		return nil, err
	}
	p := &Snapshots{stores: s, group: group, shard: shard, bounds: bounds, decodeMeta: meta}
	p.mu.staged = map[string]*stage{}

	at, _, err := p.readMeta(onlyDurable)
	if err != nil {
		return nil, err
	}
	if err := group.attach(position{at.Index, at.Term}); err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.snapshots[shard] = p
	return p, nil
}

// List implements raft.SnapshotStore.
func (p *Snapshots) List() ([]*raft.SnapshotMeta, error) {
	meta, ok, err := p.readMeta(newest)
	if err != nil || !ok {
		return nil, err
	}
	return []*raft.SnapshotMeta{snapshotMeta(liveID, meta)}, nil
}

// Open implements raft.SnapshotStore. For the current state, it returns a stream of all rows. For a snapshot that a
// sink has received, it returns an [Installer].
func (p *Snapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	if id == liveID {
		return p.openLive()
	}
	p.mu.Lock()
	staged := p.mu.staged[id]
	delete(p.mu.staged, id)
	p.mu.Unlock()
	if staged == nil {
		return nil, nil, fmt.Errorf("%w: %s", ErrUnknownSnapshot, id)
	}
	return snapshotMeta(id, staged.meta), &received{snapshots: p, stage: staged}, nil
}

// Create implements raft.SnapshotStore. Raft calls it both to take a snapshot and to receive one. The sink
// distinguishes the two by whether anything is written to it.
func (p *Snapshots) Create(version raft.SnapshotVersion, index, term uint64, configuration raft.Configuration, configurationIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) { //nolint:revive // raft's interface
	if version != raft.SnapshotVersionMax {
		return nil, fmt.Errorf("create snapshot: version %d, expected %d", version, raft.SnapshotVersionMax)
	}
	meta := Meta{Index: index, Term: term, Configuration: configuration, ConfigurationIndex: configurationIndex}
	return &sink{snapshots: p, meta: meta}, nil
}

func snapshotMeta(id string, m Meta) *raft.SnapshotMeta {
	return &raft.SnapshotMeta{
		Version:            raft.SnapshotVersionMax,
		ID:                 id,
		Index:              m.Index,
		Term:               m.Term,
		Configuration:      m.Configuration,
		ConfigurationIndex: m.ConfigurationIndex,
	}
}

// view selects which version of the state is read.
type view bool

const (
	newest      view = false // everything committed, flushed or not
	onlyDurable view = true  // only data that would survive a power cut
)

// newIter iterates over the shard's rows as they are now.
func (p *Snapshots) newIter(v view) (*pebble.Iterator, error) {
	return p.stores.state.NewIter(&pebble.IterOptions{
		LowerBound:                p.bounds.Start,
		UpperBound:                p.bounds.End,
		OnlyReadGuaranteedDurable: bool(v),
	})
}

// readMeta returns the position of the state. Successive results do not decrease, unless the shard was removed or all
// maxMetaReads attempts read an older record.
//
// Pebble can flush a memtable while a batch in that memtable is not yet visible. The flush drops the old rows that the
// batch replaces. Until the batch becomes visible, an iterator sees neither those old rows nor the new ones. Every
// batch rewrites the record, so readMeta detects this case as a record whose index is lower than one it has already
// read. It then retries. The wait is short: another goroutine needs only a few instructions to publish the batch.
func (p *Snapshots) readMeta(v view) (meta Meta, ok bool, err error) {
	seen := &p.maxSeen
	if v == onlyDurable {
		seen = &p.maxSeenDurable
	}
	for range maxMetaReads {
		if meta, ok, err = p.readRecord(v); err != nil || meta.Index >= seen.Load() || p.removed.Load() {
			break
		}
		time.Sleep(metaRetryDelay)
	}
	if err == nil && ok {
		storeMax(seen, meta.Index)
	}
	return meta, ok, err
}

// storeMax atomically raises seen to at least index.
func storeMax(seen *atomic.Uint64, index uint64) {
	for old := seen.Load(); old < index && !seen.CompareAndSwap(old, index); old = seen.Load() {
	}
}

// The limit and the interval of readMeta's retries.
const (
	maxMetaReads   = 100
	metaRetryDelay = time.Millisecond
)

func (p *Snapshots) readRecord(v view) (meta Meta, ok bool, err error) {
	err = p.stores.runWatched(opRead, func() error {
		it, err := p.newIter(v)
		if err != nil {
			return fmt.Errorf("read the record of shard %d: %w", p.shard, err)
		}
		meta, ok, err = p.firstRow(it)
		return errors.Join(err, it.Close())
	})
	return meta, ok, err
}

// durable returns the position of the flushed state. It also passes that position to the Raft log, which may then
// delete the entries before it.
func (p *Snapshots) durable() (Meta, error) {
	meta, _, err := p.readMeta(onlyDurable)
	if err == nil {
		p.group.advanceFloor(position{meta.Index, meta.Term})
	}
	return meta, err
}

// firstRow reads the record, and leaves the iterator on it.
func (p *Snapshots) firstRow(it *pebble.Iterator) (Meta, bool, error) {
	if !it.First() {
		return Meta{}, false, it.Error()
	}
	value, err := it.ValueAndErr()
	if err != nil {
		return Meta{}, false, err
	}
	meta, ok, err := p.decodeMeta(it.Key(), value)
	if err != nil {
		return Meta{}, false, fmt.Errorf("read the record of shard %d: %w", p.shard, err)
	}
	return meta, ok && meta.Index > 0, nil
}

// openLive returns a stream of the current state. It reads the record and the rows through one iterator. A concurrent
// install would empty an open Pebble snapshot, but does not affect an iterator.
func (p *Snapshots) openLive() (*raft.SnapshotMeta, io.ReadCloser, error) {
	slot, err := p.stores.watchdog.begin(opRead, 0)
	if err != nil {
		return nil, nil, err
	}
	it, err := p.newIter(newest)
	if err != nil {
		p.stores.watchdog.end(slot)
		return nil, nil, p.stores.failure.fail(fmt.Errorf("stream shard %d: %w", p.shard, err))
	}
	meta, ok, err := p.firstRow(it)
	if err == nil && !ok {
		err = fmt.Errorf("%w: the state of shard %d is empty", ErrUnknownSnapshot, p.shard)
	}
	if err != nil {
		err = errors.Join(err, it.Close())
		p.stores.watchdog.end(slot)
		return nil, nil, err
	}
	sending := p.beginTransfer(meta.Index)
	stream := &liveStream{
		rows:    it,
		encoder: newEncoder(streamHead{Index: meta.Index, Term: meta.Term, Range: p.bounds}),
		pacer:   p.stores.pacer,
		sent:    &sending.sent,
		release: func(complete bool) {
			p.endTransfer(sending, complete)
			p.stores.watchdog.end(slot)
		},
	}
	return snapshotMeta(liveID, meta), stream, nil
}

// checkFlushedCovers verifies that the flushed state can serve as the snapshot at index. If the flushed state is behind
// index, the entries in between must be ones that raft never passes to the FSM, such as no-ops.
func (p *Snapshots) checkFlushedCovers(index uint64, flushed Meta) error {
	for i := flushed.Index + 1; i <= index; i++ {
		var l raft.Log
		if err := p.group.GetLog(i, &l); err != nil {
			return fmt.Errorf("snapshot of shard %d at %d: read entry %d: %w", p.shard, index, i, err)
		}
		if l.Type == raft.LogCommand || l.Type == raft.LogConfiguration {
			return fmt.Errorf("%w: snapshot of shard %d at %d, but its state has reached only %d", errMisuse, p.shard, index, flushed.Index)
		}
	}
	return nil
}

// isExpectedError reports whether err is a normal result, as opposed to a failure of the store.
func isExpectedError(err error) bool {
	return errors.Is(err, raft.ErrLogNotFound) || errors.Is(err, ErrStale) || errors.Is(err, ErrClosed)
}
