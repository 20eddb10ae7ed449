// Package tasks runs goroutines that their owner waits for.
package tasks

import (
	"errors"
	"sync"
	"time"
)

// Group is a set of goroutines that must end before what they use is closed.
// Unlike with a WaitGroup, starting one during Close is harmless: it does not
// run. The zero value is ready to use.
type Group struct {
	mu      sync.Mutex
	closed  bool
	running sync.WaitGroup

	idle   []chan func() // of pooled goroutines that wait for work, the latest last
	expiry *time.Timer   // ends them; nil: none has waited since it last did
}

// Go starts work, and returns false if the group is closed.
func (g *Group) Go(work func()) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.closed {
		return false
	}
	g.running.Go(work)
	return true
}

// Close refuses new work and waits for what is running.
func (g *Group) Close() {
	g.mu.Lock()
	g.closed = true
	g.mu.Unlock()
	g.endIdle()
	g.running.Wait()
}

// All calls do for every item concurrently, and joins the errors.
func All[T any](items []T, do func(i int, one T) error) error {
	errs := make([]error, len(items))
	var all sync.WaitGroup
	for i, one := range items {
		all.Go(func() { errs[i] = do(i, one) })
	}
	all.Wait()
	return errors.Join(errs...)
}

// Signal wakes whoever waits on c, a channel of capacity 1, without blocking.
func Signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
