package kernel

import (
	"errors"
	"math/rand/v2"
	"testing"

	"github.com/quorate/quorate/wire"
)

// gather applies what write does as one entry, and commits nothing.
func (p *play) gather(write func(*Txn)) {
	p.index++
	p.mu.Lock()
	defer p.mu.Unlock()
	write(p.txn)
	p.record.Applied = p.index
	p.unsettled.Store(true)
}

// TestPeekReadsGatheredRows compares it with a model, whose rows are partly in the store.
func TestPeekReadsGatheredRows(t *testing.T) {
	const subjects = 20
	rng, model := rand.New(rand.NewPCG(7, 7)), rowModel{}
	p := newPlay(t, allSlots(), memoryOptions(1<<20))
	for step := range 200 {
		p.gather(func(txn *Txn) {
			for range 10 {
				model.change(rng, txn, subjects)
			}
		})
		settled := step%5 == 4
		if settled {
			p.commitRows(t, func(*Txn) {})
		}
		before := p.txn.buffered.arena.end()
		err := p.Peek(func(r Reader) {
			for range 30 {
				model.check(t, rng, r, subjects)
			}
		})
		if after := p.txn.buffered.arena.end(); err != nil || after != before || p.unsettled.Load() == settled {
			t.Fatalf("step %d: error %v, memory from %v to %v, unsettled %v", step, err, before, after, p.unsettled.Load())
		}
	}
}

func TestFailedPeekDoesNotStopApply(t *testing.T) {
	own, other := Scope{Slot: 1, App: playApp, Root: "a"}.Key(nil, tableCached), Scope{Slot: wire.Slots - 1, App: playApp, Root: "b"}.Key(nil, tableCached)
	p := newPlay(t, wire.SlotRange{First: 0, Last: 9}, Options{})
	p.gather(func(txn *Txn) { txn.Put(own, []byte("kept")) })
	if err := p.Peek(func(r Reader) { r.Get(other) }); !errors.Is(err, ErrNotHere) {
		t.Errorf("reading another shard's row returned %v, want %v", err, ErrNotHere)
	}
	p.commitRows(t, func(txn *Txn) {
		if got := txn.Get(own); string(got) != "kept" {
			t.Errorf("apply reads %q", got)
		}
	})
}
