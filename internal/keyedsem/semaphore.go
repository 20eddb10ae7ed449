// Package keyedsem limits concurrency separately for each key, such as a host or a URL. Requests to a server that hangs
// then use up only the permits for that server's key.
package keyedsem

import (
	"context"
	"sync"
)

// Semaphore has the same number of permits for each key. A key takes memory only while its permits are held or waited
// for. A Semaphore is safe for concurrent use.
type Semaphore[K comparable] struct {
	permits int

	mu   sync.Mutex
	keys map[K]*entry
}

type entry struct {
	held  chan struct{}
	users int // holders and waiters
}

// New returns a semaphore with the given number of permits for each key.
func New[K comparable](permits int) *Semaphore[K] {
	return &Semaphore[K]{permits: permits, keys: map[K]*entry{}}
}

// Acquire waits for a permit, which must be released. It fails only when ctx is done.
func (s *Semaphore[K]) Acquire(ctx context.Context, key K) error {
	e := s.enter(key)
	select {
	case e.held <- struct{}{}:
		return nil
	case <-ctx.Done():
		s.leave(key)
		return ctx.Err()
	}
}

// TryAcquire takes a permit if one is free.
func (s *Semaphore[K]) TryAcquire(key K) bool {
	select {
	case s.enter(key).held <- struct{}{}:
		return true
	default:
		s.leave(key)
		return false
	}
}

// Release returns a permit.
func (s *Semaphore[K]) Release(key K) {
	s.mu.Lock()
	e := s.keys[key]
	s.mu.Unlock()
	<-e.held
	s.leave(key)
}

func (s *Semaphore[K]) enter(key K) *entry {
	s.mu.Lock()
	defer s.mu.Unlock()
	e := s.keys[key]
	if e == nil {
		e = &entry{held: make(chan struct{}, s.permits)}
		s.keys[key] = e
	}
	e.users++
	return e
}

func (s *Semaphore[K]) leave(key K) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.keys[key].users--; s.keys[key].users == 0 {
		delete(s.keys, key)
	}
}
