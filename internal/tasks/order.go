package tasks

import (
	"sync"
	"sync/atomic"
)

// Order makes concurrent tasks with the same key finish in the order in which they called [Order.Enter]. The zero value
// is ready to use.
type Order[K comparable] struct {
	entered atomic.Int64 // number of tasks that have entered and not yet left

	mu   sync.Mutex
	last map[K]chan struct{} // for each key, a channel that is closed when its most recent task has left
}

// Enter queues a task, and returns a channel and a function. The channel is closed when the previous task with the same
// key has left. It is nil if there is no such task. The task must wait until the channel is closed, unless it is nil.
// The task then leaves by calling the returned function.
func (o *Order[K]) Enter(key K) (before <-chan struct{}, leave func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.last == nil {
		o.last = map[K]chan struct{}{}
	}
	own := make(chan struct{})
	before, o.last[key] = o.last[key], own
	o.entered.Add(1)
	return before, func() {
		o.mu.Lock()
		defer o.mu.Unlock()
		close(own)
		if o.entered.Add(-1); o.last[key] == own {
			delete(o.last, key)
		}
	}
}

// Idle reports, without a lock, whether all tasks have left.
func (o *Order[K]) Idle() bool { return o.entered.Load() == 0 }

// Has reports whether a task with this key has not left yet.
func (o *Order[K]) Has(key K) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.last[key] != nil
}
