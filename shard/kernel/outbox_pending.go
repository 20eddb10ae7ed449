package kernel

import (
	"maps"
	"math"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/wire"
)

// targetBlocks is the number of blocks of 256 consecutive slots.
//
// The number of outbox rows is limited for each block of target slots. The limit protects against a target shard that
// stops accepting deliveries. The limit cannot be per target shard. The owner of a target slot can change without any
// command in this shard's log, so Apply must not depend on which shard the owner is. A limit per slot would allow far
// too large a backlog.
const targetBlocks = wire.Slots / 256

func targetBlock(slot wire.Slot) int { return int(slot) >> 8 }

// never is later than any timer.
const never = math.MaxInt64

// nearMillis is how soon a timer must be due to be copied into memory. It is long enough for the timers that update
// chat lists.
const nearMillis = 60_000

// pending is the Core's in-memory index of timers and outbox rows, which saves queries from scanning thousands of
// slots. The index can be rebuilt from the rows. It finds every committed row in at least one of three ways:
//
//   - The row is mirrored: a copy of it is in memory.
//   - The row's slot is listed: a query must read that slot from the store.
//   - The row's slot is held: it has a due timer that a caller has set aside. See [pending.hold].
type pending struct {
	// rows counts outbox rows by target block, including uncommitted ones. Core.mu guards it.
	rows [targetBlocks]int
	// allMirrored says that the mirror has every committed outbox row. Core.mu guards it.
	allMirrored bool
	// firstUncommitted is the earliest due time of any uncommitted timer, or never.
	firstUncommitted atomic.Int64
	// cleanups marks the timer kinds that no user waits for, such as retention. All other timers are called deadlines.
	// The array never changes.
	cleanups [256]bool

	mu struct {
		sync.Mutex
		mirrors [pendingQueues]mirror
		listed  [pendingQueues]map[wire.Slot]slotEntry
		held    map[wire.Slot]int64                // the held slots, with the earliest due time of their held timers
		least   [pendingQueues][targetBlocks]int64 // lower bound of the due times in each block's listed slots
		clock   uint64                             // logical clock, incremented by each change to a slot and by each load
		cursor  wire.Slot                          // slot at which the next search for cleanups starts
	}
}

// The index has three queues: deadlines, outbox rows and cleanups. Cleanups have their own queue, so that no deadline
// waits behind a backlog of cleanups. pendingQueues is the number of queues.
const (
	pendingDeadlines = iota
	pendingOutbox
	pendingCleanups
	pendingQueues
)

// slotEntry is the entry of a listed slot, which is a slot that might have rows outside the mirror. The field
// `earliest` is a lower bound of the due times of those rows. Apply only lowers that bound. A query raises the bound
// after scanning the slot, unless Apply has written to the slot in the meantime.
type slotEntry struct {
	earliest int64
	change   uint64 // the value of pending.mu.clock at the slot's last change
}

func isPending(key []byte) bool { return KeyTable(key) == tableOutbox || KeyTable(key) == tableTimer }

// queueOf returns which queue a key belongs to, if any.
func (p *pending) queueOf(key []byte) (queue int, ok bool) {
	switch {
	case KeyTable(key) == tableOutbox:
		return pendingOutbox, true
	case KeyTable(key) != tableTimer:
		return 0, false
	case len(key) > timerKindAt && p.cleanups[key[timerKindAt]]:
		return pendingCleanups, true
	default:
		return pendingDeadlines, true
	}
}

// dueOf returns when a timer is due, and 0 for an outbox row.
func dueOf(key []byte) int64 {
	if KeyTable(key) == tableTimer {
		return timerKeyDue(key)
	}
	return 0
}

// write indexes a row that is being committed. A nil value is a deletion. The store need not have the row yet: a query
// that finds the row's slot in the index reads the store through a view, and opening a view waits for the commit.
func (p *pending) write(key, value []byte, now int64) {
	queue, ok := p.queueOf(key)
	if !ok {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	due := dueOf(key)
	if value == nil {
		p.mu.mirrors[queue].delete(key)
	} else if due > now+nearMillis || !p.mu.mirrors[queue].put(key, value) {
		p.listLocked(queue, KeySlot(key), due)
	}
}

func (p *pending) listLocked(queue int, slot wire.Slot, due int64) {
	w, ok := p.mu.listed[queue][slot]
	if !ok || due < w.earliest {
		w.earliest = due
	}
	p.mu.clock++
	w.change = p.mu.clock
	p.setLocked(queue, slot, w)
}

func (p *pending) setLocked(queue int, slot wire.Slot, w slotEntry) {
	least := &p.mu.least[queue][targetBlock(slot)]
	p.mu.listed[queue][slot], *least = w, min(*least, w.earliest)
}

// listLoaded lists a slot, given the key of its first timer. That timer's due time is a lower bound for all other
// timers of the slot. The slot is listed for cleanups, and also for deadlines if withDeadlines is true.
func (p *pending) listLoaded(key []byte, withDeadlines bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.listLocked(pendingCleanups, KeySlot(key), timerKeyDue(key)); withDeadlines {
		p.listLocked(pendingDeadlines, KeySlot(key), timerKeyDue(key))
	}
}

// hold sets a due timer aside, so that later searches do not have to find it and skip it again and again.
func (p *pending) hold(key []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	queue, _ := p.queueOf(key)
	p.mu.mirrors[queue].delete(key)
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
		p.listLocked(pendingDeadlines, slot, due)
		p.listLocked(pendingCleanups, slot, due)
	}
	clear(p.mu.held)
}

// committed updates the index after a batch has been written to the store.
func (p *pending) committed() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.allMirrored = p.count() == rowsOf(&p.mu.mirrors[pendingOutbox]).Len()
	p.firstUncommitted.Store(never)
}

// hasMirrored reports whether a mirrored timer is due. The uncommitted batch may have deleted that timer.
func (p *pending) hasMirrored(queue int, now int64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	first, ok := rowsOf(&p.mu.mirrors[queue]).Min()
	return ok && timerKeyDue(first.key) <= now
}

// count returns how many rows the outbox has.
func (p *pending) count() (rows int) {
	for _, n := range &p.rows {
		rows += n
	}
	return rows
}

// get looks up a committed row for apply. If known is false, the caller must read the store. Otherwise a nil value
// means that the row is absent.
func (p *pending) get(key []byte) (value []byte, known bool) {
	queue, ok := p.queueOf(key)
	if !ok {
		return nil, false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	value = p.mu.mirrors[queue].get(key)
	return value, value != nil || queue == pendingOutbox && p.allMirrored
}

// search is the result of a lookup in the index. It has the matching mirrored rows, and the slots that the query must
// still read from the store.
type search struct {
	queue    int
	mirrored []mirrorRow
	slots    []wire.Slot // slots to read from the store; their rows are left out of mirrored
	before   []slotEntry // each slot's entry at the time of the search, for [pending.recordScan]
}

// search finds the slots that may have rows due by now, in slot order. It also finds up to limit mirrored rows that are
// due, and for which isWanted returns true.
func (p *pending) search(queue int, now int64, limit int, isWanted func(key []byte) bool) search {
	p.mu.Lock()
	s := search{queue: queue}
	p.addDueSlotsLocked(&s, now, wire.SlotRange{Last: wire.Slots - 1}, wire.Slots)
	return p.addMirroredAndUnlock(s, now, limit, isWanted)
}

// searchCleanups is like search, but for up to limit slots of the cleanup queue. It visits slots round-robin, so that
// none starves in a backlog.
func (p *pending) searchCleanups(now int64, limit int) search {
	p.mu.Lock()
	s := search{queue: pendingCleanups}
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

// addDueSlotsLocked adds to s the listed slots in a range that may have rows due by now. It stops when s has limit
// slots.
func (p *pending) addDueSlotsLocked(s *search, now int64, slots wire.SlotRange, limit int) {
	const blockSlots = wire.Slots / targetBlocks
	for block := targetBlock(slots.First); block <= targetBlock(slots.Last) && len(s.slots) < limit; block++ {
		least := &p.mu.least[s.queue][block]
		if *least > now {
			continue
		}
		*least = never
		for i := range blockSlots {
			slot := wire.Slot(block*blockSlots + i) // it is below wire.Slots
			w, ok := p.mu.listed[s.queue][slot]
			if !ok {
				continue
			}
			if *least = min(*least, w.earliest); w.earliest <= now && slots.Contains(slot) && len(s.slots) < limit {
				s.slots, s.before = append(s.slots, slot), append(s.before, w)
			}
		}
	}
}

func (p *pending) addMirroredAndUnlock(s search, now int64, limit int, isWanted func(key []byte) bool) search {
	rows := rowsOf(&p.mu.mirrors[s.queue]).Clone() // copy-on-write, so that isWanted is called without the lock
	p.mu.Unlock()
	slots := slices.Sorted(slices.Values(s.slots))
	rows.Ascend(func(r mirrorRow) bool {
		if len(s.mirrored) >= limit || dueOf(r.key) > now {
			return false
		}
		if _, listed := slices.BinarySearch(slots, KeySlot(r.key)); !listed && isWanted(r.key) {
			s.mirrored = append(s.mirrored, r)
		}
		return true
	})
	return s
}

// recordScan records first as the earliest due time in a slot, after a query has scanned the slot. If first equals the
// constant [never], the slot has no rows in this queue. recordScan does nothing if the slot has changed since the
// search.
func (p *pending) recordScan(queue int, slot wire.Slot, before slotEntry, first int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch w, ok := p.mu.listed[queue][slot]; {
	case !ok || w.change != before.change:
	case first == never:
		delete(p.mu.listed[queue], slot)
	default:
		p.setLocked(queue, slot, slotEntry{earliest: first, change: w.change})
	}
}

// pendingRows collects the timers and outbox rows that a pass over the store finds.
type pendingRows struct {
	rows   [targetBlocks]int
	listed [pendingQueues]map[wire.Slot]slotEntry
}

func newPendingRows() *pendingRows {
	return &pendingRows{listed: [pendingQueues]map[wire.Slot]slotEntry{{}, {}, {}}}
}

func (f *pendingRows) list(queue int, slot wire.Slot, due int64) {
	if w, ok := f.listed[queue][slot]; !ok || due < w.earliest {
		f.listed[queue][slot] = slotEntry{earliest: due}
	}
}

// add records an outbox row or a slot's first timer. It reports whether the pass should read the next row of the same
// table and slot.
func (f *pendingRows) add(key, _ []byte) (more bool, _ error) {
	if KeyTable(key) == tableTimer {
		w, err := decodeTimerKey(key)
		f.list(pendingDeadlines, KeySlot(key), w.Due)
		f.list(pendingCleanups, KeySlot(key), w.Due)
		return false, err
	}
	f.rows[targetBlock(outboxKeyTarget(key))]++
	f.listed[pendingOutbox][KeySlot(key)] = slotEntry{}
	return true, nil
}

// within returns the timer index for the given slots. It also returns, in order, the slots among them that may have
// outbox rows.
func (p *pending) within(slots wire.SlotRange) (timers *pendingRows, outboxes []wire.SlotRange) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.releaseHeldLocked()
	timers = newPendingRows()
	for queue := range pendingQueues {
		list := func(slot wire.Slot, due int64) {
			if slots.Contains(slot) {
				timers.list(queue, slot, due)
			}
		}
		for slot, w := range p.mu.listed[queue] {
			list(slot, w.earliest)
		}
		rowsOf(&p.mu.mirrors[queue]).Ascend(func(r mirrorRow) bool {
			list(KeySlot(r.key), dueOf(r.key))
			return true
		})
	}
	for _, slot := range slices.Sorted(maps.Keys(timers.listed[pendingOutbox])) {
		outboxes = append(outboxes, wire.SlotRange{First: slot, Last: slot})
	}
	clear(timers.listed[pendingOutbox])
	return timers, outboxes
}

// reset replaces the whole index with found.
func (p *pending) reset(found *pendingRows) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.mu.clock++
	p.rows, p.mu.listed = found.rows, found.listed
	for queue, slots := range found.listed {
		for block := range targetBlocks {
			p.mu.least[queue][block] = never
		}
		for slot, w := range slots {
			p.setLocked(queue, slot, slotEntry{earliest: w.earliest, change: p.mu.clock})
		}
	}
	p.mu.held = map[wire.Slot]int64{}
	p.mu.mirrors = [pendingQueues]mirror{pendingDeadlines: newMirror(timerDueAt), pendingOutbox: newMirror(0), pendingCleanups: newMirror(timerDueAt)}
	p.allMirrored = p.count() == 0
	p.firstUncommitted.Store(never)
}
