package kernel

import (
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// TimerKind says what is due. Its numbers are durable.
type TimerKind byte

// The kernel's own kinds of timers; the others are the subjects'.
const (
	timerTokenRing TimerKind = 6  // a client instance's native tokens: the key is the beginning of their rows; with sweepTokenRing
	timerTokens    TimerKind = 8  // random tokens of half a day: the key is the beginning of their rows; with sweepTokens. 1 was one for each
	timerKindEnd   TimerKind = 25 // is above all kinds, the subjects' too
)

const timerRowVersion = 1

// maxTimerKeyBytes bounds the key of the row that a timer is about: two names
// and an id of 64 bytes each, with what is around them.
const maxTimerKeyBytes = 256

// A Timer is something to be done when its time has come. It lies under the
// slot of the row it is about, and a slot's timers in the order they are due:
//
//	| slot, 2 | table, 1 | due, 8 | kind, 1 | key of the row without its slot |
//
// Timers are rows because apply has no clock. The leader finds those that are due, and proposes a
// [Sweep] that names them.
//
// Timers of retention and of idempotency keys are cleanups, and all others are deadlines. The leader
// queues the two apart, and [Sweep.Budget] bounds the cleanups, so no deadline waits behind their
// backlog. A sweep that only cleans up is a background command, unless it is part of a backlog or of a
// deletion in several steps.
type Timer struct {
	Due  int64 // milliseconds
	Kind TimerKind
	Row  []byte // key of the row it is about, slot included
}

func (w Timer) key() []byte {
	b := AppendTable(make([]byte, 0, timerDueAt+8+len(w.Row)), KeySlot(w.Row), tableTimer)
	b = append(binary.BigEndian.AppendUint64(b, uint64(w.Due)), byte(w.Kind))
	return append(b, w.Row[2:]...)
}

// ForgetsIdempotencyKeys reports whether the timer deletes the stored responses that deduplicate retries.
func (w Timer) ForgetsIdempotencyKeys() bool {
	return w.Kind == timerTokens || w.Kind == timerTokenRing
}

// These are where a timer's key has its time and its kind.
const timerDueAt, timerKindAt = 3, 11

func timerKeyDue(key []byte) int64 { return int64(binary.BigEndian.Uint64(key[timerDueAt:])) }

// decodeTimerKey reads a timer from its own key. It shares nothing with it.
func decodeTimerKey(key []byte) (Timer, error) {
	const head = 3 + 8 + 1
	if len(key) <= head || KeyTable(key) != tableTimer {
		return Timer{}, fmt.Errorf("read the key of a timer: %w: %x", bin.ErrShort, key)
	}
	w := Timer{
		Due:  timerKeyDue(key),
		Kind: TimerKind(key[timerKindAt]),
		Row:  slices.Concat(key[:2], key[head:]),
	}
	if w.Kind == 0 || w.Kind >= timerKindEnd {
		return Timer{}, fmt.Errorf("read the key of a timer: %w: kind %d", bin.ErrRange, w.Kind)
	}
	return w, nil
}

func (w Timer) encode(dst []byte) []byte {
	dst = bin.AppendVarint(dst, w.Due)
	dst = append(dst, byte(w.Kind))
	return bin.AppendString(dst, w.Row)
}

func readTimer(in *bin.Reader) Timer {
	w := Timer{Due: in.Varint(), Kind: TimerKind(in.Byte()), Row: in.Bytes()}
	switch {
	case in.Err() != nil:
	case w.Kind == 0 || w.Kind >= timerKindEnd:
		in.Fail(fmt.Errorf("%w: timer of kind %d", bin.ErrRange, w.Kind))
	case len(w.Row) < 3 || len(w.Row) > maxTimerKeyBytes:
		in.Fail(fmt.Errorf("%w: timer for a key of %d bytes", bin.ErrRange, len(w.Row)))
	}
	return w
}

// SetTimer writes a timer's row under the slot of the row it is about. The key
// is the whole key of that row, slot included.
func (t *Txn) SetTimer(due int64, kind TimerKind, key []byte) {
	w := Timer{Due: due, Kind: kind, Row: key}
	t.Put(w.key(), []byte{timerRowVersion})
	t.Timers = true
	if first := &t.core.pending.firstUncommitted; due < first.Load() {
		first.Store(due)
	}
}

// ClearTimer removes a timer's row, whether it is there or not.
func (t *Txn) ClearTimer(due int64, kind TimerKind, key []byte) {
	t.Delete(Timer{Due: due, Kind: kind, Row: key}.key())
}

// Pass returns a command that changes nothing of a shard but its time, which is that
// of the last entry: where nobody sends, it would stand still. The slot is any of the
// shard's.
func Pass(slot wire.Slot) Command {
	return &Sweep{Timers: []Timer{{Due: 1, Kind: timerTokens, Row: AppendTable(nil, slot, TableRecord)}}} // there is no such timer
}

// Sweep does what is due: it names timers, and does nothing for one that is not
// there or not due by the entry's stamp. Result.Count is how many it did.
type Sweep struct {
	Timers []Timer
	// Trusted is a time in milliseconds that has certainly passed. It bounds what is deleted by age,
	// whatever the entry's stamp says. It needs format level 16; with 0, the stamp alone counts.
	Trusted int64 `json:",omitempty"`
	// Budget bounds the work for cleanup timers: see [Txn.Spend]. Those beyond it stay due, and Result.More
	// says that it was used up. It needs format level 20; 0 is no bound.
	Budget time.Duration `json:",omitempty"`
}

func (*Sweep) Kind() Kind { return KindSweep }

func (c *Sweep) Subject() Subject {
	if len(c.Timers) == 0 {
		return Subject{Slots: true}
	}
	return Subject{Slots: true, Slot: KeySlot(c.Timers[0].Row)}
}

func (c *Sweep) Append(b []byte) []byte {
	b = bin.AppendUvarint(b, uint64(len(c.Timers)))
	for _, w := range c.Timers {
		b = w.encode(b)
	}
	if c.Trusted != 0 || c.Budget != 0 {
		b = bin.AppendVarint(b, c.Trusted)
	}
	if c.Budget != 0 {
		b = bin.AppendVarint(b, int64(c.Budget))
	}
	return b
}

func (c *Sweep) Decode(in *bin.Reader) {
	*c = Sweep{Timers: ReadMany(in, readTimer)}
	if in.Len() > 0 {
		c.Trusted = in.Varint()
	}
	if in.Len() > 0 {
		c.Budget = time.Duration(in.Varint())
	}
}

// CleanupWork is the least that a cleanup timer takes from [Sweep.Budget].
const CleanupWork = 50 * time.Microsecond

// Spend counts work of a cleanup timer, and reports whether its sweep may do more. Work is processor time
// as estimated from rows and bytes. All replicas must count the same, so an estimate changes only with a format level.
func (t *Txn) Spend(work time.Duration) bool {
	t.sweep.spent += work
	return t.sweep.budget == 0 || t.sweep.spent < t.sweep.budget
}

// sweepState is what a [Txn] knows during a sweep.
type sweepState struct {
	trusted       int64
	budget, spent time.Duration
}

// TrustedTime returns the time by which a sweep may delete old data: see [Sweep.Trusted].
func (t *Txn) TrustedTime() int64 {
	if t.sweep.trusted == 0 || mutant.On(mutant.SweepByStamp) {
		return t.Stamp
	}
	return min(t.sweep.trusted, t.Stamp)
}

func (c *Sweep) apply(t *Txn) Result {
	for _, w := range c.Timers {
		if !t.Owns(KeySlot(w.Row)) {
			return Refuse(Moved, "a timer's slot is another shard's")
		}
	}
	t.sweep = sweepState{trusted: c.Trusted, budget: c.Budget}
	defer func() { t.sweep = sweepState{} }()
	var result Result
	for _, w := range c.Timers {
		key, cleanup := w.key(), t.queues.cleanups[w.Kind]
		if w.Due > t.Stamp || cleanup && !t.Spend(0) || t.Get(key) == nil {
			continue
		}
		if cleanup {
			t.Spend(CleanupWork)
		}
		refusal := w.sweep(t)
		t.Delete(key)
		if refusal != None {
			// What cannot be done now must not stand before what can.
			t.SetTimer(t.Stamp+sweepAgainMillis, w.Kind, w.Row)
			continue
		}
		result.Count++
	}
	result.More = !t.Spend(0)
	return result
}

// sweepAgainMillis is when a sweep that was refused is tried again.
const sweepAgainMillis = 10_000

// sweep does what one timer is for.
func (w Timer) sweep(t *Txn) Refusal {
	switch w.Kind {
	case timerTokens:
		sweepTokens(t, w.Row)
	case timerTokenRing:
		sweepTokenRing(t, w.Row)
	default:
		return t.core.subjects.Sweep(w)
	}
	return None
}
