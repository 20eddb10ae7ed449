package admission

import (
	"container/list"
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/histogram"
)

// maxWaiting bounds the waiters of a queue, and maxWaitingPerKey those of one address or app.
const maxWaiting, maxWaitingPerKey = 8192, 4096

// Metrics are the counts of one queue.
type Metrics struct {
	Waiting int
	Refused uint64
	Waits   histogram.Counts // of all who were admitted
}

// queue is a semaphore whose waiters take turns by key, and wait for a bounded time.
type queue struct {
	maxWait time.Duration
	waits   histogram.Histogram

	mu      sync.Mutex
	free    int
	waiting int
	refused uint64
	byKey   map[string]*keyQueue
	turns   list.List // of *keyQueue; the first is served next
}

// keyQueue holds the waiters of one key. It is never empty.
type keyQueue struct {
	key     string
	turn    *list.Element
	waiters list.List // of *waiter
}

type waiter struct {
	granted chan struct{}
	in      *keyQueue // nil once it has left the queue
	at      *list.Element
}

func newQueue(permits int, maxWait time.Duration) *queue {
	return &queue{maxWait: maxWait, free: permits, byKey: map[string]*keyQueue{}}
}

// acquire reports whether it has got a permit, which must be released.
func (q *queue) acquire(ctx context.Context, key string) bool {
	w, ok := q.enqueue(key)
	var waited time.Duration
	if w != nil {
		began, timeout := time.Now(), time.NewTimer(q.maxWait)
		defer timeout.Stop()
		select {
		case <-w.granted:
		case <-timeout.C:
		case <-ctx.Done():
		}
		ok, waited = !q.cancel(w), time.Since(began)
	}
	if ok {
		q.waits.Record(waited)
	}
	return ok
}

// enqueue returns a waiter, or else whether a permit was free.
func (q *queue) enqueue(key string) (_ *waiter, granted bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	in := q.byKey[key]
	switch {
	case q.free > 0:
		q.free--
		return nil, true
	case q.waiting >= maxWaiting, in != nil && in.waiters.Len() >= maxWaitingPerKey:
		q.refused++
		return nil, false
	case in == nil:
		in = &keyQueue{key: key}
		q.byKey[key], in.turn = in, q.turns.PushBack(in)
	}
	w := &waiter{granted: make(chan struct{}), in: in}
	w.at = in.waiters.PushBack(w)
	q.waiting++
	return w, false
}

// cancel refuses a waiter. It returns false if the waiter has got a permit.
func (q *queue) cancel(w *waiter) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if w.in == nil {
		return false
	}
	q.removeLocked(w)
	q.refused++
	return true
}

func (q *queue) removeLocked(w *waiter) {
	if w.in.waiters.Remove(w.at); w.in.waiters.Len() == 0 {
		q.turns.Remove(w.in.turn)
		delete(q.byKey, w.in.key)
	}
	w.in = nil
	q.waiting--
}

func (q *queue) release() {
	q.mu.Lock()
	defer q.mu.Unlock()
	turn := q.turns.Front()
	if turn == nil {
		q.free++
		return
	}
	q.turns.MoveToBack(turn)
	w := turn.Value.(*keyQueue).waiters.Front().Value.(*waiter)
	q.removeLocked(w)
	close(w.granted)
}

func (q *queue) metrics() Metrics {
	waits := q.waits.Counts()
	q.mu.Lock()
	defer q.mu.Unlock()
	return Metrics{Waiting: q.waiting, Refused: q.refused, Waits: waits}
}
