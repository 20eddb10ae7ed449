// Package tasks runs goroutines that their owner waits for.
package tasks

import (
	"errors"
	"sync"
	"time"
)

// Group is a set of goroutines that must end before the resources they use are closed. Unlike with a WaitGroup, it is
// safe to call Go during Close. The work that is passed to such a call does not run. The zero value is ready to use.
type Group struct {
	mu      sync.Mutex
	closed  bool
	running sync.WaitGroup

	idle   []chan func() // the work channels of idle pooled goroutines, most recent last
	expiry *time.Timer   // ends the idle goroutines; nil while no expiry is scheduled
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

// Close makes the group refuse new work, and waits for the running goroutines.
func (g *Group) Close() {
	g.mu.Lock()
	g.closed = true
	g.mu.Unlock()
	g.endIdle()
	g.running.Wait()
}

// All calls the function do for every item concurrently, and joins the errors.
func All[T any](items []T, do func(i int, item T) error) error {
	errs := make([]error, len(items))
	var all sync.WaitGroup
	for i, item := range items {
		all.Go(func() { errs[i] = do(i, item) })
	}
	all.Wait()
	return errors.Join(errs...)
}

// Signal wakes the goroutine that waits on c, which must be a channel of capacity 1. Signal never blocks.
func Signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
