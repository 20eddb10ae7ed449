package kernel

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"github.com/quorate/quorate/wire"
)

// When a large shard opens, it loads only the few rows that are needed at once:
//
//   - its outbox;
//   - the keys of its [TableHint.Listed] tables;
//   - its deadlines, which are the timers that a user waits for.
//
// The other timers (cleanups) and the idempotency keys are in nearly every slot, and are loaded in the background.
// Until the background load finishes, expired data is deleted late, and idempotency keys are looked up in the store.
//
// A shard below 16 MiB has no background load: it visits all its slots when it opens. A larger shard does the same if
// more than a ninth of its data is in files that lack [classProperty]. Release 0.3.0 and earlier wrote such files. Such
// a shard takes seconds to open, until compactions or a move of the replica have replaced the files.
const (
	// maxOpenDeadlines is how many deadlines are read while a shard opens. Others are found in the background.
	maxOpenDeadlines = 10_000
	// loadSlots is how many slots one background step reads.
	loadSlots = 32
)

// backgroundLoad is the part of a large shard's load that is still to be done.
type backgroundLoad struct {
	slots     wire.SlotRange
	deadlines bool // there were too many deadlines to read in Open
	tokens    int  // idempotency rows read so far
}

// isLarge reports whether the shard should be loaded in two phases. The first phase cannot skip any block of an sstable
// that lacks [classProperty], so the shard must have few such sstables.
func (c *Core) isLarge() (bool, error) {
	with, without, err := classifiedBytes(dbOf(c.store), c.start, c.end)
	return with >= uint64(c.opts.largeBytes) && without <= with/8, err
}

// loadUrgent reads the outbox, the keys of listed tables and the deadlines. It leaves the rest to [Core.LoadKeys].
func (c *Core) loadUrgent() error {
	r := urgentRows{found: newPendingRows(), lists: newKeyLists(c.memory.hints)}
	r.wanted.add(tableOutbox)
	for table := range r.lists.lists {
		r.wanted.add(table)
	}
	for kind := range timerKindEnd {
		if !c.pending.cleanups[kind] {
			r.wanted.add(firstTimerClass | byte(kind))
		}
	}
	if err := r.read(dbOf(c.store), c.start, c.end); err != nil {
		return fmt.Errorf("read deadlines, outboxes and listed keys: %w", err)
	}
	c.pending.reset(r.found)
	c.memory.lists = r.lists
	c.tokens = tokenFilter{loading: true}
	c.unloaded = &backgroundLoad{slots: c.slots, deadlines: r.deadlines > maxOpenDeadlines}
	return nil
}

// urgentRows is one pass over the sstable blocks that contain rows of the wanted classes. A class is a table or a timer
// kind: see [classOf]. A class with too many rows is dropped from the pass.
type urgentRows struct {
	wanted    classSet
	found     *pendingRows
	lists     *keyLists
	deadlines int // how many deadlines the pass has found
}

func (r *urgentRows) read(db *pebble.DB, start, end []byte) error {
	candidates, err := db.NewIter(&pebble.IterOptions{LowerBound: start, UpperBound: end, PointKeyFilters: []pebble.BlockPropertyFilter{&r.wanted}})
	if err != nil {
		return err
	}
	live, err := db.NewIter(nil)
	if err != nil {
		return errors.Join(err, candidates.Close())
	}
	for ok := candidates.First(); ok && err == nil; ok = candidates.Next() {
		switch key := candidates.Key(); {
		case !r.wanted.has(classOf(key)):
		case KeyTable(key) == tableTimer:
			r.addDeadline(key) // not checked for deletion, because a deleted timer only costs one extra scan
		case !live.SeekPrefixGE(key):
			err = live.Error()
		case KeyTable(key) == tableOutbox:
			_, err = r.found.add(key, nil)
		case !r.lists.add(key):
			r.wanted.remove(KeyTable(key))
		}
	}
	return errors.Join(err, candidates.Close(), live.Close())
}

func (r *urgentRows) addDeadline(key []byte) {
	if r.deadlines++; r.deadlines > maxOpenDeadlines {
		r.wanted.remove(classOf(key))
	}
	r.found.list(pendingDeadlines, KeySlot(key), timerKeyDue(key))
}

// loadNextSlots loads the next few slots. For each slot, it reads the first timer and all random idempotency keys. The
// caller holds c.mu, which is released during the read. The read might miss rows that apply writes meanwhile. That is
// safe, because apply adds its own writes to the in-memory state.
func (c *Core) loadNextSlots() error {
	load, tables := c.unloaded, []byte{tableTimer}
	slots := wire.SlotRange{First: load.slots.First, Last: load.slots.First + min(load.slots.Last-load.slots.First, loadSlots-1)}
	for _, a := range c.opts.Answers {
		tables = append(tables, a.Random)
	}
	var rows []mirrorRow
	tokens := load.tokens
	c.mu.Unlock()
	err := walkTables(dbOf(c.store), []wire.SlotRange{slots}, tables, func(key, value []byte) (bool, error) {
		if KeyTable(key) != tableTimer {
			if tokens++; tokens > maxLoaded {
				return false, nil
			}
		}
		rows = append(rows, mirrorRow{bytes.Clone(key), slices.Clone(value)})
		return KeyTable(key) != tableTimer, nil
	})
	c.mu.Lock()
	if err != nil || c.unloaded != load {
		return err
	}
	for _, r := range rows {
		if KeyTable(r.key) == tableTimer {
			c.pending.listLoaded(r.key, load.deadlines)
		} else if err := c.tokens.addRow(r.key, r.value); err != nil {
			return err
		}
	}
	c.unloaded = &backgroundLoad{slots: wire.SlotRange{First: slots.Last + 1, Last: load.slots.Last}, deadlines: load.deadlines, tokens: tokens}
	if slots.Last == load.slots.Last {
		c.finishLoad()
	}
	return nil
}

func (c *Core) finishLoad() {
	if c.unloaded.tokens > maxLoaded {
		c.tokens.completeFrom = max(c.tokens.completeFrom, c.record.Stamp+tokenMillis)
	}
	c.unloaded, c.tokens.loading = nil, false
}

// inheritLoad continues the load of the shard that this one was split from.
func (c *Core) inheritLoad(parent *backgroundLoad) {
	if parent == nil {
		return
	}
	c.unloaded = new(*parent)
	c.unloaded.slots = wire.SlotRange{First: max(parent.slots.First, c.slots.First), Last: c.slots.Last}
	if c.unloaded.slots.First > c.slots.Last {
		c.finishLoad()
	}
}
