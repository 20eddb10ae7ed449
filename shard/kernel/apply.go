package kernel

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/optional"
	"github.com/quorate/quorate/mutant"
)

// Apply applies committed entries in order and returns each one's results, one
// a command. Entries at or below the applied index are skipped: their results
// are nil. An error means that the store failed or that a command is not known;
// nothing after it may be applied, and the host stops the process.
func (c *Core) Apply(entries []LogEntry) ([][]Result, error) {
	b := applyBatch{c: c, t: c.txn}
	results, tell, err := b.applyAll(entries)
	if err != nil {
		return nil, err
	}
	// Outside of the lock: who is told may ask.
	if tell != nil {
		tell()
	}
	for _, scrub := range b.scrubs {
		c.opts.ScrubAt(scrub)
	}
	return results, nil
}

func (b *applyBatch) applyAll(entries []LogEntry) (results [][]Result, tell func(), err error) {
	c := b.c
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.broken != nil {
		return nil, nil, c.broken
	}
	results = make([][]Result, len(entries))
	for i, e := range entries {
		if e.Index <= c.record.Applied {
			continue
		}
		if results[i], err = b.entry(e); err != nil {
			return nil, nil, c.fail(fmt.Errorf("apply entry %d of term %d: %w", e.Index, e.Term, err))
		}
		c.unsettled.Store(true)
		if b.t.own.large(c.opts.BatchBytes) || b.scrub != nil {
			if err := b.settle(); err != nil {
				return nil, nil, c.fail(err)
			}
		}
	}
	tell, err = b.end()
	return results, tell, err
}

// applyBatch is the entries that are applied together.
type applyBatch struct {
	c      *Core
	t      *Txn
	scrub  []*Scrub // of the last entry, to be started after its commit
	scrubs []*Scrub // started
}

// entry applies one entry to the batch.
func (b *applyBatch) entry(e LogEntry) ([]Result, error) {
	c, t := b.c, b.t
	stamp := c.record.Stamp
	var commands [][]byte
	if !e.Configuration && len(e.Data) > 0 {
		at, packed, err := c.decoder.entry(e.Data)
		if err != nil {
			return nil, err
		}
		stamp, commands, t.proposed = max(stamp, at), packed, at
	}
	t.beginEntry(e.Index, stamp)
	t.bundles.inEntry = len(commands) > 0 && e.Data[0] >= bundlingVersion
	t.level = 0
	if !e.Configuration {
		t.level = EntryLevel(e.Data)
	}
	t.noteLeap()
	t.noteNewShard()
	c.subjects.Begin()
	results := make([]Result, len(commands))
	for i, encoded := range commands {
		h, command, err := c.decoder.Command(encoded)
		if err != nil {
			return nil, err
		}
		results[i] = t.command(h, command)
		if scrub, ok := command.(*Scrub); ok && results[i].Refusal == None {
			b.scrub = append(b.scrub, scrub)
		}
	}
	chain := t.endEntry()
	if t.err != nil {
		return nil, t.err
	}
	if e.Configuration {
		c.record.Configuration, c.record.ConfigurationIndex = slices.Clone(e.Data), e.Index
	}
	c.record.Applied, c.record.Term = e.Index, e.Term
	if c.record.Sealed == 0 || c.record.Sealed == e.Index {
		c.record.Chain = chain
		t.recordTime()
	}
	c.subjects.End()
	return results, nil
}

// settle commits, and starts the scrubs that waited for it.
func (b *applyBatch) settle() error {
	if err := b.c.commit(); err != nil {
		return err
	}
	for _, scrub := range b.scrub {
		started, err := b.c.startScrub(scrub)
		if err != nil {
			return err
		}
		if started {
			b.scrubs = append(b.scrubs, scrub)
		}
	}
	b.scrub = nil
	return nil
}

// end shows what was applied.
func (b *applyBatch) end() (tell func(), err error) {
	c := b.c
	b.t.clear()
	if err := b.t.pause(); err != nil {
		return nil, c.fail(err)
	}
	if c.memory.filterReplaced() {
		if _, err := c.loadKeys(); err != nil {
			return nil, c.fail(err)
		}
	}
	c.show()
	c.rings.Rotate()
	c.halves.Rotate()
	return c.subjects.Done(), nil
}

// command is the dispatcher: recognise a repeated command, let it refuse or
// change, remember the answer.
func (t *Txn) command(h *Header, c Command) Result {
	t.Header, t.response = h, responseState{}
	sub := c.Subject()
	slot := sub.slot(h.App)
	t.bundleFor(c, slot, sub.Root == "" || sub.Slots)
	switch {
	case t.core.record.Sealed > 0 && !mutant.On(mutant.UnsealedParent): // a planted bug, see package mutant
		return Refuse(Sealed, "the shard is being split or merged")
	case !t.Owns(slot):
		return Refuse(Moved, "the slot is another shard's")
	case sub.Root == "" && sub.Slots:
		return t.apply(c, h)
	case sub.Root == "":
		return Refuse(Invalid, "the command has no subject")
	case sub.Owner != "" && h.Actor != "" && h.Actor != sub.Owner:
		return Refuse(Forbidden, "what is a user's own only he and the app may change")
	}
	t.Scope = Scope{Slot: slot, App: h.App, Root: sub.Root}
	memory := tokenMemory{t: t, token: h.Token, scope: t.Scope, Answers: sub.Answers}
	if past, ok := memory.recall(); ok {
		return past
	}
	result := t.apply(c, h)
	if result.Refusal == None {
		kept := result
		if large, ok := c.(optional.Brief[Result]); ok {
			kept = large.Remembered(result)
		}
		memory.remember(&kept)
	}
	return result
}

// own is a command of the kernel itself.
type own interface{ apply(t *Txn) Result }

var _ = []own{(*AckOutbox)(nil), (*Backfill)(nil), (*DeliverOutbox)(nil), (*Rewind)(nil), (*Scrub)(nil), (*Seal)(nil), (*Sweep)(nil)}

func (t *Txn) apply(c Command, h *Header) Result {
	if c, ok := c.(own); ok {
		return c.apply(t)
	}
	return t.core.subjects.Apply(c, h)
}
