package kernel

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/google/go-cmp/cmp"

	"github.com/quorate/quorate/wire"
)

const rareNotes = 10

func largeOptions() Options {
	return Options{Hints: &TableHints{tableTold: {Listed: true}}, largeBytes: 1}
}

func largeNote(i int) (Header, *writeNote) {
	return Header{Token: Token{Random: fmt.Sprint("token", i)}}, &writeNote{Name: fmt.Sprint("n", i), Text: bytes.Repeat([]byte{1}, 300)}
}

// newLargePlay has notes, each with a random token and its timer. A few have a deadline, an outbox row
// and a listed row. As many such rows are deleted in a newer sstable.
func newLargePlay(t *testing.T, notes int, properties []func() pebble.BlockPropertyCollector) *play {
	opts := &pebble.Options{
		FS: vfs.NewMem(), DisableWAL: true, Logger: quiet{}, FormatMajorVersion: pebble.FormatNewest,
		BlockPropertyCollectors: properties, DisableAutomaticCompactions: true, DisableTableStats: true,
	}
	opts.Levels[0].BlockSize = 512
	db, err := pebble.Open("", opts)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	p := openPlay(t, db, allSlots(), largeOptions())
	var doomed [][]byte
	for i := range notes {
		h, c := largeNote(i)
		listed := ScopeOf(playApp, c.Name).Key(nil, tableTold)
		if i < 2*rareNotes {
			c.Tell, c.Due = "ann", p.now+10*nearMillis
			p.commitRows(t, func(txn *Txn) { txn.Put(listed, []byte{1}) })
		}
		if p.do(t, h, c); i < rareNotes {
			outbox := outboxKey(&OutboxRef{Kind: 1, App: playApp, Conversation: wire.ConversationID(c.Name), User: c.Tell})
			doomed = append(doomed, listed, outbox, Timer{Due: c.Due, Kind: 2, Row: ScopeOf(playApp, c.Name).Key(nil, tableNote)}.key())
		}
	}
	for _, keys := range [][][]byte{nil, doomed} {
		p.commitRows(t, func(txn *Txn) {
			for _, key := range keys {
				txn.Delete(key)
			}
		})
		if err := db.Flush(); err != nil {
			t.Fatal(err)
		}
	}
	return p
}

func (p *play) loadRest(t *testing.T) {
	for more := true; more; {
		var err error
		if more, err = p.LoadKeys(); err != nil {
			t.Fatal(err)
		}
	}
}

// rare returns what must be known as soon as a shard is open.
func (p *play) rare(t *testing.T) []any {
	outbox, err := p.OutboxBatches(1000, nil)
	deadlines, err2 := p.DueDeadlines(never-1, 1000, nil)
	if listed := keysOf(p.memory.lists.lists[tableTold].keys).Len(); err != nil || err2 != nil || p.pending.count() != rareNotes || len(deadlines) != rareNotes || listed != rareNotes {
		t.Fatalf("%d outbox rows, %d deadlines and %d listed rows, want %d each; %v, %v", p.pending.count(), len(deadlines), listed, rareNotes, err, err2)
	}
	return []any{outbox, deadlines, p.pending.rows}
}

func TestOpenReadsTheSameAtAnySize(t *testing.T) {
	var blocks []int64
	for _, notes := range []int{300, 3000} {
		db := newLargePlay(t, notes, BlockProperties()).db
		read := func() int64 { return db.Metrics().BlockCache.Hits + db.Metrics().BlockCache.Misses }
		before := read()
		openPlay(t, db, allSlots(), largeOptions()).rare(t)
		blocks = append(blocks, read()-before)
	}
	if blocks[1] > 2*blocks[0] {
		t.Errorf("opening reads %d blocks, and %d with ten times the data", blocks[0], blocks[1])
	}
}

func TestOldTablesAreLoadedAtOnce(t *testing.T) {
	p := openPlay(t, newLargePlay(t, 100, nil).db, allSlots(), largeOptions())
	if p.rare(t); p.unloaded != nil {
		t.Error("the load relies on a property that the sstables lack")
	}
}

// TestBackgroundLoadFindsWhatAFullOneDoes also splits the shard in the middle of it.
func TestBackgroundLoadFindsWhatAFullOneDoes(t *testing.T) {
	const notes = 500
	db := newLargePlay(t, notes, BlockProperties()).db
	p := openPlay(t, db, allSlots(), largeOptions())
	if diff := cmp.Diff(openPlay(t, db, allSlots(), Options{Hints: largeOptions().Hints}).rare(t), p.rare(t)); diff != "" || p.unloaded == nil {
		t.Fatal(p.unloaded, diff)
	}
	retry := func(p *play) {
		for i := range notes {
			if h, c := largeNote(i); p.slots.Contains(ScopeOf(playApp, c.Name).Slot) && !p.do(t, h, c).Again {
				t.Fatalf("note %d was written twice", i)
			}
		}
	}
	for p.unloaded.slots.First < 20_000 {
		if _, err := p.LoadKeys(); err != nil {
			t.Fatal(err)
		}
	}
	retry(p)
	thirds := []wire.SlotRange{{Last: 9999}, {First: 10_000, Last: 39_999}, {First: 40_000, Last: wire.Slots - 1}}
	p.seal(t, thirds...)
	timers := 0
	for _, slots := range thirds {
		opts := largeOptions()
		opts.Parent = p.Core
		child := openPlay(t, db, slots, opts)
		child.loadRest(t)
		retry(child)
		due, err := child.DueTimers(never-1, 2*notes)
		if timers += len(due); err != nil || child.tokens.mayHave([]byte("absent"), child.now) {
			t.Errorf("slots %v: the filter of tokens is not in use, or %v", slots, err)
		}
	}
	if timers != notes+rareNotes {
		t.Errorf("the children have %d timers, want %d", timers, notes+rareNotes)
	}
}

func TestDeadlinesPassABacklogOfCleanups(t *testing.T) {
	const notes, limit = 500, 10
	p := newLargePlay(t, notes, BlockProperties())
	if err := p.Reload(); err != nil {
		t.Fatal(err)
	}
	p.loadRest(t)
	p.now += 3 * tokenMillis
	if due, err := p.DueDeadlines(p.now, rareNotes, nil); err != nil || len(due) != rareNotes || slices.ContainsFunc(due, Timer.ForgetsIdempotencyKeys) {
		t.Fatalf("the deadlines are %v, %v", due, err)
	}
	if s := p.pending.searchCleanups(p.now, limit); len(s.slots) != limit {
		t.Errorf("a search for %d cleanups lists %d slots", limit, len(s.slots))
	}
	swept := 0
	for more := true; more; {
		due, further, err := p.DueCleanups(p.now, limit)
		r := p.do(t, Header{}, &Sweep{Timers: due, Budget: 3 * CleanupWork})
		if swept, more = swept+int(r.Count), further || r.More; err != nil || int(r.Count) != min(len(due), 3) {
			t.Fatalf("a budget for 3 timers sweeps %d of %d, %v", r.Count, len(due), err)
		}
	}
	if swept != notes {
		t.Errorf("%d of %d cleanups were swept", swept, notes)
	}
}

// TestKeysWrittenDuringALoadStep commits a row that the step's iterator does not have.
func TestKeysWrittenDuringALoadStep(t *testing.T) {
	db, key := openMem(t), Scope{Slot: 9, App: playApp, Root: "tea"}.NameNumber(nil, tableByName, "ann", 1)
	p := openPlay(t, db, allSlots(), memoryOptions(1<<20))
	p.memory.loaded, p.memory.loading = RecordKey(p.slots), true
	p.memory.write(1, key, []byte{1})
	if p.memory.loaded = nil; p.memory.lacks(FilterName.of(key)) {
		t.Error("the filter lacks the key")
	}
}

func TestRangeDeletionsAreFlushed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPlay(t, allSlots(), Options{})
		for half := range int64(2) {
			p.commitRows(t, func(txn *Txn) {
				for i := range maxRangeDeletions / 2 {
					prefix := ScopeOf(playApp, fmt.Sprint(half, " ", i)).Key(nil, tableNote)
					txn.DeleteRange(prefix, PrefixEnd(prefix))
				}
			})
			if synctest.Wait(); p.db.Metrics().Flush.Count != half {
				t.Errorf("%d flushes, want %d", p.db.Metrics().Flush.Count, half)
			}
		}
	})
}
