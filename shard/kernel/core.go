package kernel

import (
	"errors"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

// Core is one replica's copy of a shard. Apply and Reload are called by one
// goroutine; queries, Record and Settle by any.
//
// The rows that Apply writes are gathered in memory and go to the store when
// they are many, or when somebody opens a [View]: many small batches cost several
// times what one large batch does, in which a row that changed often is written
// once. Nothing is less durable for it: the store has no log of its own, and
// after a crash the entries since its last flush are applied again either way.
//
// # Reads
//
// A send reads the conversation's head and info and the sender's membership. Chat lists and cursors add
// reads that mostly find nothing. Each would search every level of the store, so memory answers first:
//
//   - Decoded rows, for each shard, are objects that apply changes in place.
//   - The node's [PackedCache] has small rows and command numbers. A conversation with one sender takes
//     about 250 bytes and its journal.
//   - The node's [KeyFilter] answers for keys and prefixes that do not exist.
//   - Mirrors have the outbox and the timers that are due soon, where the leader finds its work.
//   - Key lists have the keys of tables that leaders read across slots, which saves a seek in each
//     slot.
//
// A [TableHint] says which tables are cached, filtered and listed. Of the messages, only each
// conversation's last is cached. None of this may change what apply writes. To check that, every second
// node of the simulator keeps hardly any decoded rows, and its hash chain must match the others'.
// BenchmarkColdSend in package state compares the layers.
//
// The children of a split inherit all of it but the decoded rows and command numbers. After a start, a
// merge or a snapshot, a shard loads from the store. A background job then fills the filter, and reads
// use it for the slots that are done.
type Core struct {
	*Source

	opts Options

	shown     atomic.Pointer[Record] // as of the last entry that was applied
	unsettled atomic.Bool            // rows are gathered that the store does not have
	reloads   atomic.Uint64

	mu       sync.Mutex // over what follows; held by Apply and by who settles
	record   Record
	broken   error // why Apply must not go on
	subjects Subjects
	deferrer Deferrer // the subjects, or nil

	memory  rowMemory
	rings   rowCache[tokenRing]
	halves  rowCache[tokenHalf]
	pending pending
	tokens  tokenFilter
	decoder *Decoder
	txn     *Txn // empty between two calls of Apply

	unloaded *backgroundLoad // nil: timers and tokens are loaded
}

// Options tune a Core. The zero value is ready to use.
type Options struct {
	// ScrubAt is handed the rows of a slot as they are right after a Scrub
	// command, on the goroutine of Apply. It must not block, and must close the
	// Scrub in time: it pins the store's files. Default: scrubs do nothing.
	ScrubAt func(*Scrub)

	// Tokens bounds how many instances of clients and halves of days are kept in
	// memory with their tokens; up to twice as many are held between two calls of
	// Apply. Default 4096.
	Tokens int

	// Packed takes the cached rows, and values that leave the caches of decoded rows. Keys takes the
	// filtered keys. The shards of a node share both. Default: the store is read.
	Packed *PackedCache
	Keys   *KeyFilter

	// Hints says which of the subjects' rows are cached and filtered. Default: none.
	Hints *TableHints

	// BatchBytes is how much is gathered before it goes to the store, at the
	// next border of entries. Default 64 KiB.
	BatchBytes int

	// Waiting is how many rows of the outbox may wait for 256 slots. Default 100,000.
	Waiting int

	// Parent is the sealed shard that this one was split from, if it was open on this node. It must apply
	// nothing more. Default: what is kept in memory is read from the store.
	Parent *Core

	// Answers are all tables in which subjects have answers to commands.
	Answers []Answers

	// Cleanups are the subjects' kinds of timers that are in most slots, and that no user waits for.
	// All others are deadlines. See [Core.DueCleanups].
	Cleanups []TimerKind

	largeBytes int // from this size a shard is loaded partly in the background; smaller in tests
}

func (o Options) withDefaults() Options {
	for _, one := range []struct {
		option *int
		usual  int
	}{{&o.Tokens, 4096}, {&o.BatchBytes, 64 << 10}, {&o.Waiting, 100_000}, {&o.largeBytes, 16 << 20}} {
		if *one.option <= 0 {
			*one.option = one.usual
		}
	}
	return o
}

// LogEntry is one committed entry of the raft log.
type LogEntry struct {
	Index         uint64
	Term          uint64
	Configuration bool   // Data is raft's configuration, and nothing else changes
	Data          []byte // as AppendEntry made it; empty: nothing changes
}

// Open opens the shard that owns an interval of slots in the store, with the
// subjects that are made for its transactions. The store is not closed with it.
func Open(db *pebble.DB, slots wire.SlotRange, opts Options, subjects func(*Txn) Subjects) (*Core, error) {
	parent := opts.Parent
	opts.Parent = nil // so that it can be collected
	opts = opts.withDefaults()
	c := &Core{
		Source: newSource(db, slots),
		opts:   opts,
		memory: newRowMemory(slots, &opts),
		halves: NewCache[tokenHalf](opts.Tokens),
	}
	for _, kind := range append([]TimerKind{timerTokens, timerTokenRing}, opts.Cleanups...) {
		c.pending.cleanups[kind] = true
	}
	c.txn = newTxn(c)
	c.rings = NewTieredCache(opts.Tokens, opts.Packed, Codec[tokenRing]{Pack: packRing, Unpack: unpackRing, Fail: c.txn.Fail})
	c.subjects = subjects(c.txn)
	c.deferrer, _ = c.subjects.(Deferrer)
	c.decoder = NewDecoder(c.subjects.New)
	c.settle, c.peek = c.settled, c.peekGathered
	if err := c.open(parent); err != nil {
		return nil, err
	}
	return c, nil
}

// Reload forgets what is in memory and reads the record again. It must be
// called after the shard's range was replaced, before the next Apply; and Settle
// before the range is replaced, so that nothing from before is written over it.
func (c *Core) Reload() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !mutant.On(mutant.StaleCaches) { // a planted bug, see package mutant
		c.forget()
	}
	return c.open(nil)
}

// open reads the record, and fills the memory from the parent, which may be nil, or from the rows.
func (c *Core) open(parent *Core) error {
	c.reloads.Add(1)
	c.unloaded = nil
	var err error
	if c.record, err = c.storedRecord(); err != nil {
		return err
	}
	inherited := false
	if parent != nil {
		inherited, err = c.inherit(parent)
	}
	if !inherited && err == nil {
		err = c.load()
	}
	if err != nil {
		return err
	}
	c.memory.applied, c.memory.chain = c.record.Applied, c.record.Chain
	if _, err := c.memory.load(c.store); err != nil {
		return err
	}
	c.shareMemory()
	c.broken = nil
	c.show()
	c.reloads.Add(1) // again: whoever looked since the first time has seen the old record
	return nil
}

// Reloads counts how often the rows were replaced: what was known of those from
// before is worth nothing.
func (c *Core) Reloads() uint64 { return c.reloads.Load() }

// forget empties all caches.
func (c *Core) forget() {
	c.subjects.Forget()
	c.rings.Clear()
	c.halves.Clear()
	c.memory = newRowMemory(c.slots, &c.opts)
}

// shareMemory lets views of the last commit use the memory as it is now.
func (c *Core) shareMemory() {
	m := c.memory
	m.lists, m.listed = nil, m.lists.snapshot()
	c.shared.Store(&m)
}

// Record returns what entry the state is at. The rows may be behind what is
// durable: see [Core.Settle] and [pebble.DB.Flush].
func (c *Core) Record() Record { return *c.shown.Load() }

func (c *Core) show() {
	r := c.record
	c.shown.Store(&r)
}

// Settle hands the store all rows of what was applied. Queries do it themselves;
// whoever reads or flushes the store past the Core must do it first.
func (c *Core) Settle() error {
	if !c.unsettled.Load() {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.broken != nil {
		return c.broken
	}
	if err := c.commit(); err != nil {
		return c.fail(err)
	}
	return nil
}

// settled is Settle, and says which entry the store is at, at least.
func (c *Core) settled() (uint64, error) {
	applied := c.Record().Applied
	return applied, c.Settle()
}

// commit writes what is gathered. The caller holds the lock.
func (c *Core) commit() error {
	if !c.unsettled.Load() {
		return nil
	}
	if err := c.txn.commit(c.record); err != nil {
		return err
	}
	c.shareMemory()
	c.unsettled.Store(false)
	return nil
}

// fail ends everything: the caches may know changes that no row has.
func (c *Core) fail(err error) error {
	c.broken = errors.Join(err, c.txn.reset())
	c.unsettled.Store(false)
	c.forget()
	return c.broken
}
