package raftlog

import (
	"errors"
	"fmt"
	"sync"
	"time"
)

// ErrClosed is returned for a disk operation that begins after Close.
var ErrClosed = errors.New("raftlog: closed")

// watchdog tracks the disk operations in flight. It detects operations that exceed their time limit. It also lets Close
// wait until no operation is in flight.
//
// The watchdog counts its own ticks instead of reading a clock. If the process is suspended for a minute, no ticks
// pass, so the writes in flight do not time out.
type watchdog struct {
	tick time.Duration // how often advance is called

	mu struct {
		sync.Mutex
		now    int
		tasks  []task // a task's index in this slice is called its slot
		free   []int  // slots without a task
		closed bool
		idle   chan struct{} // closed once close has been called and no operation is in flight
	}
}

// task is one disk operation in flight.
type task struct {
	op    DiskOp
	began int // the tick at which it began
	limit int // in ticks; 0 means no limit
}

func newWatchdog(tick time.Duration) *watchdog {
	w := &watchdog{tick: tick}
	w.mu.idle = make(chan struct{})
	return w
}

// begin registers an operation that must finish within limit; 0 means no limit. The caller passes the returned slot to
// end.
func (w *watchdog) begin(op DiskOp, limit time.Duration) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.mu.closed {
		return 0, ErrClosed
	}
	if len(w.mu.free) == 0 {
		w.mu.free = append(w.mu.free, len(w.mu.tasks))
		w.mu.tasks = append(w.mu.tasks, task{})
	}
	slot := w.mu.free[len(w.mu.free)-1]
	w.mu.free = w.mu.free[:len(w.mu.free)-1]
	w.mu.tasks[slot] = task{op: op, began: w.mu.now, limit: w.ticks(limit)}
	return slot, nil
}

// end unregisters the operation in a slot.
func (w *watchdog) end(slot int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.mu.tasks[slot] = task{}
	w.mu.free = append(w.mu.free, slot)
	w.signalIfIdleLocked()
}

// advance counts a tick, and returns an error if an operation has exceeded its limit.
func (w *watchdog) advance() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.mu.now++
	for _, t := range w.mu.tasks {
		if age := w.mu.now - t.began; t.limit > 0 && age > t.limit {
			return fmt.Errorf("%s: no end after %v: the disk hangs", t.op, time.Duration(age-1)*w.tick)
		}
	}
	return nil
}

// close rejects new operations. It returns a channel that is closed once none is in flight, and whether this was the
// first call.
func (w *watchdog) close() (idle <-chan struct{}, first bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	first = !w.mu.closed
	w.mu.closed = true
	if first {
		w.signalIfIdleLocked()
	}
	return w.mu.idle, first
}

// signalIfIdleLocked closes the idle channel if the watchdog is closed and no operation is in flight.
func (w *watchdog) signalIfIdleLocked() {
	if w.mu.closed && len(w.mu.free) == len(w.mu.tasks) {
		close(w.mu.idle)
	}
}

// ticks converts a duration to ticks, rounding up. The partial tick in which an operation begins does not count against
// the operation's limit.
func (w *watchdog) ticks(d time.Duration) int {
	return int((d + w.tick - 1) / w.tick)
}
