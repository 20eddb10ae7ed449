package kernel

import (
	"maps"
	"math"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/wire"
)

// Outbox rows are limited for each block of 256 target slots. The limit is meant
// for a shard that does not take what it is told; but the state machine must
// not know which shard owns a slot (that changes without a command), and a
// limit for each single slot would let far too much wait.
const targetBlocks = wire.Slots / 256

func targetBlock(slot wire.Slot) int { return int(slot) >> 8 }

// never is later than any timer.
const never = math.MaxInt64

// nearMillis is how soon a timer must be due to be mirrored: a chat list's timers are.
const nearMillis = 60_000

// pending is what the Core keeps in memory of its timers and outboxes, so that a query does not look
// into thousands of slots. Each committed row is in a mirror, or its slot is listed or held, or both. All of
// it follows from the rows.
type pending struct {
	// rows counts outbox rows by target block, including those of the batch. Only apply uses it.
	rows [targetBlocks]int
	// allMirrored says that the mirror has every committed outbox row. Only apply uses it.
	allMirrored bool
	// firstUncommitted is when the first timer that the batch has set is due, or never.
	firstUncommitted atomic.Int64

	mu struct {
		sync.Mutex
		mirrors [2]mirror
		of      [2]map[wire.Slot]waiting
		held    map[wire.Slot]int64 // slots with timers that were set aside, and when the first was due
		least   [2]int64            // no listed slot has anything before
		clock   uint64              // counts changes over all slots and loads
	}
}

const (
	pendingTimers = 0
	pendingOutbox = 1
)

// waiting says that a slot may have rows outside of the mirror, the first of them not due before
// earliest. It is a lower bound: apply only lowers it, and a query that has
// looked raises it, unless apply has been there since (then change differs).
type waiting struct {
	earliest int64
	change   uint64 // the clock at the slot's last change
}

// pendingIn returns which of the two a key belongs to.
func pendingIn(key []byte) (which int, ok bool) {
	if KeyTable(key) == tableOutbox {
		return pendingOutbox, true
	}
	return pendingTimers, KeyTable(key) == tableTimer
}

// dueOf returns when a timer is due, and 0 for an outbox row.
func dueOf(key []byte) int64 {
	if KeyTable(key) == tableTimer {
		return timerKeyDue(key)
	}
	return 0
}

// write takes a row of a commit; nil: it is deleted. The store need not have it yet, because a view
// waits for the commit.
func (p *pending) write(key, value []byte, now int64) {
	which, ok := pendingIn(key)
	if !ok {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	due := dueOf(key)
	if value == nil {
		p.mu.mirrors[which].delete(key)
	} else if due > now+nearMillis || !p.mu.mirrors[which].put(key, value) {
		p.listLocked(which, KeySlot(key), due)
	}
}

func (p *pending) listLocked(which int, slot wire.Slot, due int64) {
	w, ok := p.mu.of[which][slot]
	if !ok || due < w.earliest {
		w.earliest = due
	}
	p.mu.clock++
	w.change = p.mu.clock
	p.mu.of[which][slot], p.mu.least[which] = w, min(p.mu.least[which], due)
}

// hold sets a due timer aside, so that searches do not pass over it again and again.
func (p *pending) hold(key []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.mu.mirrors[pendingTimers].delete(key)
	if first, ok := p.mu.held[KeySlot(key)]; !ok || timerKeyDue(key) < first {
		p.mu.held[KeySlot(key)] = timerKeyDue(key)
	}
}

// releaseHeld lets searches find the timers that were set aside.
func (p *pending) releaseHeld() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.releaseHeldLocked()
}

func (p *pending) releaseHeldLocked() {
	for slot, due := range p.mu.held {
		p.listLocked(pendingTimers, slot, due)
	}
	clear(p.mu.held)
}

// committed ends a commit.
func (p *pending) committed() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.allMirrored = p.count() == p.mu.mirrors[pendingOutbox].rows.Len()
	p.firstUncommitted.Store(never)
}

// hasMirrored reports whether a mirrored timer is due. The batch may have deleted it.
func (p *pending) hasMirrored(now int64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	first, ok := p.mu.mirrors[pendingTimers].rows.Min()
	return ok && timerKeyDue(first.key) <= now
}

// count returns how many rows the outbox has.
func (p *pending) count() (rows int) {
	for _, n := range &p.rows {
		rows += n
	}
	return rows
}

// get returns a committed row to apply, if it knows the row; nil for one that is absent.
func (p *pending) get(key []byte) (value []byte, known bool) {
	which, ok := pendingIn(key)
	if !ok {
		return nil, false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	value = p.mu.mirrors[which].get(key)
	return value, value != nil || which == pendingOutbox && p.allMirrored
}

// search is where a query finds timers or outbox rows.
type search struct {
	mirrored []mirrorRow
	slots    []wire.Slot // in order; their rows are in the store, and not among the mirrored
	before   []waiting   // of each slot, for [pending.looked]
}

// search returns the slots that may have something by now, and up to limit mirrored rows that are due
// and wanted.
func (p *pending) search(which int, now int64, limit int, wanted func(key []byte) bool) (s search) {
	p.mu.Lock()
	of := p.mu.of[which]
	if p.mu.least[which] <= now {
		p.mu.least[which] = never
		for slot, w := range of {
			if p.mu.least[which] = min(p.mu.least[which], w.earliest); w.earliest <= now {
				s.slots = append(s.slots, slot)
			}
		}
	}
	slices.Sort(s.slots)
	for _, slot := range s.slots {
		s.before = append(s.before, of[slot])
	}
	rows := p.mu.mirrors[which].rows.Clone() // lazily, so that wanted is called without the lock
	p.mu.Unlock()
	rows.Ascend(func(r mirrorRow) bool {
		if len(s.mirrored) >= limit || which == pendingTimers && timerKeyDue(r.key) > now {
			return false
		}
		if _, listed := slices.BinarySearch(s.slots, KeySlot(r.key)); !listed && wanted(r.key) {
			s.mirrored = append(s.mirrored, r)
		}
		return true
	})
	return s
}

// looked tells what a query found in a slot: when the first row is due, or never.
func (p *pending) looked(which int, slot wire.Slot, before waiting, first int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch w, ok := p.mu.of[which][slot]; {
	case !ok || w.change != before.change:
	case first == never:
		delete(p.mu.of[which], slot)
	default:
		p.mu.of[which][slot] = waiting{earliest: first, change: w.change}
		p.mu.least[which] = min(p.mu.least[which], first)
	}
}

// pendingRows is what a pass over the store has found of the timers and outboxes.
type pendingRows struct {
	rows [targetBlocks]int
	of   [2]map[wire.Slot]waiting
}

func newPendingRows() *pendingRows { return &pendingRows{of: [2]map[wire.Slot]waiting{{}, {}}} }

// add takes an outbox row or a slot's first timer, and reports whether it needs the table's next row.
func (f *pendingRows) add(key, _ []byte) (more bool, _ error) {
	if KeyTable(key) == tableTimer {
		w, err := decodeTimerKey(key)
		f.of[pendingTimers][KeySlot(key)] = waiting{earliest: w.Due}
		return false, err
	}
	f.rows[targetBlock(outboxKeyTarget(key))]++
	f.of[pendingOutbox][KeySlot(key)] = waiting{}
	return true, nil
}

// within returns the timers of some slots, and in order those of the slots that may have outbox rows.
func (p *pending) within(slots wire.SlotRange) (timers *pendingRows, outboxes []wire.SlotRange) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.releaseHeldLocked()
	timers = newPendingRows()
	of := [2]map[wire.Slot]waiting{pendingTimers: timers.of[pendingTimers], pendingOutbox: {}}
	for which, own := range of {
		list := func(slot wire.Slot, due int64) {
			if w, ok := own[slot]; slots.Contains(slot) && (!ok || due < w.earliest) {
				own[slot] = waiting{earliest: due}
			}
		}
		for slot, w := range p.mu.of[which] {
			list(slot, w.earliest)
		}
		p.mu.mirrors[which].rows.Ascend(func(r mirrorRow) bool {
			list(KeySlot(r.key), dueOf(r.key))
			return true
		})
	}
	for _, slot := range slices.Sorted(maps.Keys(of[pendingOutbox])) {
		outboxes = append(outboxes, wire.SlotRange{First: slot, Last: slot})
	}
	return timers, outboxes
}

// reset replaces everything with what was found.
func (p *pending) reset(found *pendingRows) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.mu.clock++
	for _, slots := range found.of {
		for slot, w := range slots {
			w.change = p.mu.clock
			slots[slot] = w
		}
	}
	p.rows, p.mu.of, p.mu.least = found.rows, found.of, [2]int64{}
	p.mu.held = map[wire.Slot]int64{}
	p.mu.mirrors = [2]mirror{pendingTimers: newMirror(timerDueAt), pendingOutbox: newMirror(0)}
	p.allMirrored = p.count() == 0
	p.firstUncommitted.Store(never)
}
