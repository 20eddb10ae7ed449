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
	// cleanups has the kinds of timers that are kept apart from the deadlines. It never changes.
	cleanups [256]bool

	mu struct {
		sync.Mutex
		mirrors [pendingQueues]mirror
		of      [pendingQueues]map[wire.Slot]waiting
		held    map[wire.Slot]int64                // slots with timers that were set aside, and when the first was due
		least   [pendingQueues][targetBlocks]int64 // no listed slot of the block has anything before
		clock   uint64                             // counts changes over all slots and loads
		cursor  wire.Slot                          // where the last search for cleanups found the first
	}
}

// The queues. Cleanups have their own, so that no deadline waits behind a backlog of them.
const (
	pendingTimers = iota
	pendingOutbox
	pendingCleanups
	pendingQueues
)

// waiting says that a slot may have rows outside of the mirror, the first of them not due before
// earliest. It is a lower bound: apply only lowers it, and a query that has
// looked raises it, unless apply has been there since (then change differs).
type waiting struct {
	earliest int64
	change   uint64 // the clock at the slot's last change
}

func isPending(key []byte) bool { return KeyTable(key) == tableOutbox || KeyTable(key) == tableTimer }

// queueOf returns which queue a key belongs to, if any.
func (p *pending) queueOf(key []byte) (which int, ok bool) {
	switch {
	case KeyTable(key) == tableOutbox:
		return pendingOutbox, true
	case KeyTable(key) != tableTimer:
		return 0, false
	case len(key) > timerKindAt && p.cleanups[key[timerKindAt]]:
		return pendingCleanups, true
	default:
		return pendingTimers, true
	}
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
	which, ok := p.queueOf(key)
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
	p.setLocked(which, slot, w)
}

func (p *pending) setLocked(which int, slot wire.Slot, w waiting) {
	least := &p.mu.least[which][targetBlock(slot)]
	p.mu.of[which][slot], *least = w, min(*least, w.earliest)
}

// listLoaded takes the first timer of a slot, which bounds the times of all others.
func (p *pending) listLoaded(key []byte, deadlines bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.listLocked(pendingCleanups, KeySlot(key), timerKeyDue(key)); deadlines {
		p.listLocked(pendingTimers, KeySlot(key), timerKeyDue(key))
	}
}

// hold sets a due timer aside, so that searches do not pass over it again and again.
func (p *pending) hold(key []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	which, _ := p.queueOf(key)
	p.mu.mirrors[which].delete(key)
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
		p.listLocked(pendingCleanups, slot, due)
	}
	clear(p.mu.held)
}

// committed ends a commit.
func (p *pending) committed() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.allMirrored = p.count() == rowsOf(&p.mu.mirrors[pendingOutbox]).Len()
	p.firstUncommitted.Store(never)
}

// hasMirrored reports whether a mirrored timer is due. The batch may have deleted it.
func (p *pending) hasMirrored(which int, now int64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	first, ok := rowsOf(&p.mu.mirrors[which]).Min()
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
	which, ok := p.queueOf(key)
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
	which    int
	mirrored []mirrorRow
	slots    []wire.Slot // their rows are in the store, and not among the mirrored
	before   []waiting   // of each slot, for [pending.looked]
}

// search returns the slots that may have something by now, in order, and up to limit mirrored rows that
// are due and wanted.
func (p *pending) search(which int, now int64, limit int, wanted func(key []byte) bool) search {
	p.mu.Lock()
	s := search{which: which}
	p.addDueSlotsLocked(&s, now, wire.SlotRange{Last: wire.Slots - 1}, wire.Slots)
	return p.addMirroredAndUnlock(s, now, limit, wanted)
}

// searchCleanups is search for up to limit slots. The slots take turns, so that none starves in a backlog.
func (p *pending) searchCleanups(now int64, limit int) search {
	p.mu.Lock()
	s := search{which: pendingCleanups}
	p.addDueSlotsLocked(&s, now, wire.SlotRange{First: p.mu.cursor, Last: wire.Slots - 1}, limit)
	if p.mu.cursor > 0 {
		p.addDueSlotsLocked(&s, now, wire.SlotRange{Last: p.mu.cursor - 1}, limit)
	}
	if len(s.slots) > 0 {
		p.mu.cursor = s.slots[0]
	}
	return p.addMirroredAndUnlock(s, now, limit, anyKey)
}

func anyKey([]byte) bool { return true }

// addDueSlotsLocked adds slots of a range until the search has limit of them.
func (p *pending) addDueSlotsLocked(s *search, now int64, slots wire.SlotRange, limit int) {
	const blockSlots = wire.Slots / targetBlocks
	for block := targetBlock(slots.First); block <= targetBlock(slots.Last) && len(s.slots) < limit; block++ {
		least := &p.mu.least[s.which][block]
		if *least > now {
			continue
		}
		*least = never
		for i := range blockSlots {
			slot := wire.Slot(block*blockSlots + i) // it is below wire.Slots
			w, ok := p.mu.of[s.which][slot]
			if !ok {
				continue
			}
			if *least = min(*least, w.earliest); w.earliest <= now && slots.Contains(slot) && len(s.slots) < limit {
				s.slots, s.before = append(s.slots, slot), append(s.before, w)
			}
		}
	}
}

func (p *pending) addMirroredAndUnlock(s search, now int64, limit int, wanted func(key []byte) bool) search {
	rows := rowsOf(&p.mu.mirrors[s.which]).Clone() // lazily, so that wanted is called without the lock
	p.mu.Unlock()
	slots := slices.Sorted(slices.Values(s.slots))
	rows.Ascend(func(r mirrorRow) bool {
		if len(s.mirrored) >= limit || dueOf(r.key) > now {
			return false
		}
		if _, listed := slices.BinarySearch(slots, KeySlot(r.key)); !listed && wanted(r.key) {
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
		p.setLocked(which, slot, waiting{earliest: first, change: w.change})
	}
}

// pendingRows is what a pass over the store has found of the timers and outboxes.
type pendingRows struct {
	rows [targetBlocks]int
	of   [pendingQueues]map[wire.Slot]waiting
}

func newPendingRows() *pendingRows {
	return &pendingRows{of: [pendingQueues]map[wire.Slot]waiting{{}, {}, {}}}
}

func (f *pendingRows) list(which int, slot wire.Slot, due int64) {
	if w, ok := f.of[which][slot]; !ok || due < w.earliest {
		f.of[which][slot] = waiting{earliest: due}
	}
}

// add takes an outbox row or a slot's first timer, and reports whether it needs the table's next row.
func (f *pendingRows) add(key, _ []byte) (more bool, _ error) {
	if KeyTable(key) == tableTimer {
		w, err := decodeTimerKey(key)
		f.list(pendingTimers, KeySlot(key), w.Due)
		f.list(pendingCleanups, KeySlot(key), w.Due)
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
	for which := range pendingQueues {
		list := func(slot wire.Slot, due int64) {
			if slots.Contains(slot) {
				timers.list(which, slot, due)
			}
		}
		for slot, w := range p.mu.of[which] {
			list(slot, w.earliest)
		}
		rowsOf(&p.mu.mirrors[which]).Ascend(func(r mirrorRow) bool {
			list(KeySlot(r.key), dueOf(r.key))
			return true
		})
	}
	for _, slot := range slices.Sorted(maps.Keys(timers.of[pendingOutbox])) {
		outboxes = append(outboxes, wire.SlotRange{First: slot, Last: slot})
	}
	clear(timers.of[pendingOutbox])
	return timers, outboxes
}

// reset replaces everything with what was found.
func (p *pending) reset(found *pendingRows) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.mu.clock++
	p.rows, p.mu.of = found.rows, found.of
	for which, slots := range found.of {
		for block := range targetBlocks {
			p.mu.least[which][block] = never
		}
		for slot, w := range slots {
			p.setLocked(which, slot, waiting{earliest: w.earliest, change: p.mu.clock})
		}
	}
	p.mu.held = map[wire.Slot]int64{}
	p.mu.mirrors = [pendingQueues]mirror{pendingTimers: newMirror(timerDueAt), pendingOutbox: newMirror(0), pendingCleanups: newMirror(timerDueAt)}
	p.allMirrored = p.count() == 0
	p.firstUncommitted.Store(never)
}
