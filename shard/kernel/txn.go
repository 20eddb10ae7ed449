package kernel

// Txn is the writing side of apply: the rows of one or more entries, and what
// belongs to the entry and the command that are being applied.
type Txn struct {
	batch
	core    *Core
	dirty   []DirtyRow
	bundles bundles
	level   uint32 // the entry's mark, or 0
	sweep   sweepState

	proposed   int64 // the leader's time in the entry, which Stamp may exceed
	finalStamp int64 // the shard's time after the entry: Stamp, unless it has a [Rewind]

	// Of the entry.
	Index  uint64
	Stamp  int64 // its time, in milliseconds since 1970
	Timers bool  // it has set timers
	Outbox bool  // it has added rows to the outbox

	// Of the command.
	Header   *Header
	Scope    Scope // whose rows it changes
	response responseState

	// Scratch, for whoever writes a row.
	KeyBuf, ValBuf []byte
}

// DirtyRow is a decoded row that changes many times in an entry and is written
// once, when the entry ends.
type DirtyRow interface{ Write(t *Txn) }

func newTxn(c *Core) *Txn {
	return &Txn{core: c, batch: batch{store: c.store, rng: c.slots, own: newOverlay(), memory: &c.memory, queues: &c.pending}}
}

// beginEntry starts an entry.
func (t *Txn) beginEntry(index uint64, stamp int64) {
	t.begin(t.core.record.Chain, index)
	t.Index, t.Stamp, t.finalStamp = index, stamp, stamp
	t.Timers, t.Outbox = false, false
}

// endEntry writes what is dirty and returns the chain's link.
func (t *Txn) endEntry() uint64 {
	t.writeBundles()
	t.flushDirty()
	t.core.rowsRead.Add(t.reads)
	t.core.rowsWritten.Add(t.writes)
	t.reads, t.writes = 0, 0
	return t.chain.Sum64()
}

// Touch says that a decoded row has changed. The caller sees to it that a row
// is touched once per entry.
func (t *Txn) Touch(r DirtyRow) { t.dirty = append(t.dirty, r) }

func (t *Txn) flushDirty() {
	for _, r := range t.dirty {
		r.Write(t)
	}
	clear(t.dirty)
	t.dirty = t.dirty[:0]
}

// AtLevel reports whether the entry was written after every node reached a format level, which
// must be 11 or more. Every change to what an existing command does depends on it, so that
// replicas of an older release, and replays of an older log, reach the same rows.
//
// A new leader may learn the level late. So an unmarked entry can follow marked ones, and can
// hold a command of the new level.
func (t *Txn) AtLevel(level uint32) bool { return t.level >= level }

// Now implements [Reader].
func (t *Txn) Now() int64 { return t.Stamp }

// commit writes the record and ends the batch. The txn is empty after it.
func (t *Txn) commit(r Record) error {
	if err := t.batch.commit(t.core.recordKey, r); err != nil {
		return err
	}
	t.clear()
	return nil
}

// reset drops what the txn holds and makes it ready for another batch.
func (t *Txn) reset() error {
	t.clear()
	return t.batch.reset()
}

// clear drops what belongs to the last entry.
func (t *Txn) clear() {
	clear(t.dirty)
	t.dirty = t.dirty[:0]
	t.dropBundles()
	t.Header = nil
}

// Refuse is the answer of a command that changes nothing.
func Refuse(r Refusal, text string) Result { return Result{Refusal: r, Text: text} }
