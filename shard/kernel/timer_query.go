package kernel

import "github.com/quorate/quorate/wire"

// DueTimers returns at most limit timers that are due: deadlines and then cleanups, each oldest
// first within a slot. Give them to [Sweep].
func (c *Core) DueTimers(now int64, limit int) ([]Timer, error) {
	return c.DueTimersExcept(now, limit, nil)
}

// DueTimersExcept is like [Core.DueTimers], but omits the timers for which hold returns true. They do not count against
// the limit, and are set aside until the next call with a nil hold.
func (c *Core) DueTimersExcept(now int64, limit int, hold func(Timer) bool) ([]Timer, error) {
	deadlines, err := c.DueDeadlines(now, limit, hold)
	if err != nil {
		return nil, err
	}
	cleanups, err := c.dueIn(pendingCleanups, now, limit-len(deadlines), hold)
	return append(deadlines, cleanups...), err
}

// DueDeadlines is [Core.DueTimersExcept] without the cleanups. hold may be nil.
func (c *Core) DueDeadlines(now int64, limit int, hold func(Timer) bool) ([]Timer, error) {
	if hold == nil {
		c.pending.releaseHeld()
	}
	return c.dueIn(pendingTimers, now, limit, hold)
}

// DueCleanups returns at most limit due timers of [Options.Cleanups] and of idempotency keys, and reports whether there
// may be more. Its cost does not grow with the backlog. In a large shard, timers from before Open appear gradually as
// [Core.LoadKeys] proceeds.
func (c *Core) DueCleanups(now int64, limit int) (due []Timer, more bool, err error) {
	if err := c.settleTimers(pendingCleanups, now); err != nil {
		return nil, false, err
	}
	s := c.pending.searchCleanups(now, limit)
	due, err = c.timersOf(s, now, limit, anyKey)
	return due, len(due) == limit || len(s.slots) == limit, err
}

func (c *Core) dueIn(queue int, now int64, limit int, hold func(Timer) bool) ([]Timer, error) {
	wanted := func(key []byte) bool {
		if w, err := decodeTimerKey(key); err != nil || hold == nil || !hold(w) { // the caller reports the error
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

// settleTimers commits the batch only if it may have set or deleted a due timer. Each new client instance sets a timer
// for the next day, and a commit for each of those would make batches small.
func (c *Core) settleTimers(queue int, now int64) error {
	if c.pending.firstUncommitted.Load() <= now || c.pending.hasMirrored(queue, now) {
		return c.Settle()
	}
	return nil
}

func (c *Core) timersOf(s search, now int64, limit int, wanted func(key []byte) bool) ([]Timer, error) {
	due, err := c.storedTimers(s, now, limit, wanted) // first, so that a stream of new timers does not starve old ones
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

// storedTimers reads the due timers of a search's slots from the store.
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

// timerScan collects the wanted timers of one queue that are due.
type timerScan struct {
	queues *pending
	queue  int
	now    int64
	limit  int
	wanted func(key []byte) bool

	due []Timer
}

// maxPassedTimers limits how many future timers of the other queue a scan skips in one slot.
const maxPassedTimers = 64

// slot scans a slot. It returns a lower bound of the due times of the queue's timers in that slot, or never if there
// are none.
func (s *timerScan) slot(v *View, slot wire.Slot) (first int64) {
	first = never
	passed, prefix := 0, AppendTable(nil, slot, tableTimer)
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
		if passed++; queue != s.queue && passed < maxPassedTimers {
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
