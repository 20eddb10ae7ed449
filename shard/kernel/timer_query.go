package kernel

import "github.com/quorate/quorate/wire"

// DueTimers returns at most limit timers that are due, for a [Sweep]. Timers are in two queues. Deadlines, which are
// timers that a user waits for, come first in the result. Cleanups, such as retention timers, come after them. The
// timers of one queue and one slot are ordered oldest first.
func (c *Core) DueTimers(now int64, limit int) ([]Timer, error) {
	return c.DueTimersExcept(now, limit, nil)
}

// DueTimersExcept is like [Core.DueTimers], but omits the timers for which shouldHold returns true. Those timers do not
// count against the limit. They are set aside until the next call in which shouldHold is nil.
func (c *Core) DueTimersExcept(now int64, limit int, shouldHold func(Timer) bool) ([]Timer, error) {
	deadlines, err := c.DueDeadlines(now, limit, shouldHold)
	if err != nil {
		return nil, err
	}
	cleanups, err := c.dueIn(pendingCleanups, now, limit-len(deadlines), shouldHold)
	return append(deadlines, cleanups...), err
}

// DueDeadlines is like [Core.DueTimersExcept], but returns no cleanups. shouldHold may be nil.
func (c *Core) DueDeadlines(now int64, limit int, shouldHold func(Timer) bool) ([]Timer, error) {
	if shouldHold == nil {
		c.pending.releaseHeld()
	}
	return c.dueIn(pendingDeadlines, now, limit, shouldHold)
}

// DueCleanups returns at most limit cleanups that are due, and reports whether there might be more. Cleanups are the
// timers of the kinds in [Options.Cleanups], and the timers that expire idempotency keys. The cost of a call does not
// grow with the backlog. In a large shard, timers that were set before Open appear gradually, as [Core.LoadKeys] finds
// them.
func (c *Core) DueCleanups(now int64, limit int) (due []Timer, more bool, err error) {
	if err := c.settleTimers(pendingCleanups, now); err != nil {
		return nil, false, err
	}
	s := c.pending.searchCleanups(now, limit)
	due, err = c.timersOf(s, now, limit, anyKey)
	return due, len(due) == limit || len(s.slots) == limit, err
}

// dueIn returns the due timers of one queue, which is pendingDeadlines or pendingCleanups.
func (c *Core) dueIn(queue int, now int64, limit int, shouldHold func(Timer) bool) ([]Timer, error) {
	wanted := func(key []byte) bool {
		if w, err := decodeTimerKey(key); err != nil || shouldHold == nil || !shouldHold(w) { // a key that fails to decode is wanted, so that the caller reports the error
			return true
		}
		c.pending.hold(key)
		return false
	}
	if err := c.settleTimers(queue, now); err != nil {
		return nil, err
	}
	return c.timersOf(c.pending.search(queue, now, limit, wanted), now, limit, wanted)
}

// settleTimers commits the buffered rows to the store, but only if those rows might set or delete a due timer. Most new
// timers are not due soon: for example, each new client sets a timer for the next day. A commit for each such timer
// would make the store's write batches small.
func (c *Core) settleTimers(queue int, now int64) error {
	if c.pending.firstUncommitted.Load() <= now || c.pending.hasMirrored(queue, now) {
		return c.Settle()
	}
	return nil
}

func (c *Core) timersOf(s search, now int64, limit int, wanted func(key []byte) bool) ([]Timer, error) {
	due, err := c.storedTimers(s, now, limit, wanted) // read before the in-memory timers, so that new timers do not starve old ones
	if err != nil {
		return nil, err
	}
	for _, r := range s.mirrored[:min(len(s.mirrored), limit-len(due))] {
		w, err := decodeTimerKey(r.key)
		if err != nil {
			return nil, err
		}
		due = append(due, w)
	}
	return due, nil
}

// storedTimers reads from the store the due timers of s.slots. Those are the slots whose timers may not all be in
// memory.
func (c *Core) storedTimers(s search, now int64, limit int, wanted func(key []byte) bool) ([]Timer, error) {
	if len(s.slots) == 0 {
		return nil, nil
	}
	v, err := c.View() // opened after the search, so it includes every write that the search saw
	if err != nil {
		return nil, err
	}
	scan := timerScan{queues: &c.pending, queue: s.queue, now: now, limit: limit, wanted: wanted}
	for i, slot := range s.slots {
		first := scan.slot(v, slot)
		if v.Failed() != nil {
			return nil, v.Close()
		}
		if c.pending.recordScan(s.queue, slot, s.before[i], first); len(scan.due) >= limit {
			break
		}
	}
	return scan.due, v.Close()
}

// timerScan collects the due timers of one queue for which wanted returns true.
type timerScan struct {
	queues *pending
	queue  int
	now    int64
	limit  int
	wanted func(key []byte) bool

	due []Timer
}

// Both queues share one table, so a scan for one queue also finds the other queue's timers. maxPassedTimers limits how
// many of the other queue's timers a scan skips in one slot. Only timers that are not due yet count toward the limit.
const maxPassedTimers = 64

// slot scans a slot. It returns a lower bound of the due times of the queue's timers in that slot. If the slot has no
// such timers, the result is the constant [never].
func (s *timerScan) slot(v *View, slot wire.Slot) (first int64) {
	first = never
	skipped, prefix := 0, AppendTable(nil, slot, tableTimer)
	v.Scan(prefix, PrefixEnd(prefix), func(key, _ []byte) bool {
		w, err := decodeTimerKey(key)
		if err != nil {
			v.Fail(err)
			return false
		}
		queue, _ := s.queues.queueOf(key)
		if w.Due <= s.now && (queue != s.queue || !s.wanted(key)) {
			return true
		}
		if skipped++; queue != s.queue && skipped < maxPassedTimers {
			return true
		}
		first = min(first, w.Due)
		if w.Due > s.now || len(s.due) >= s.limit {
			return false
		}
		s.due = append(s.due, w)
		return true
	})
	return first
}
