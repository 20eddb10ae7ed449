package budget

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/internal/optional"
)

const (
	// smallRequest is how many bytes a request may hold without admission.
	smallRequest = 256 << 10
	// minMemory is the smallest node that a pool is sized for.
	minMemory = 1 << 30
)

// Pool admits large requests by the bytes that all requests of a node hold. A byte that is held
// takes about five of the process while it is decoded, encoded and collected.
//
// Up to the soft limit all requests run. Above it large ones run one at a time: each already
// holds memory, so waiting for free bytes could deadlock. Above the hard limit they are refused.
type Pool struct {
	soft, hard int64
	held       atomic.Int64
	turn       chan struct{} // full while a request runs above the soft limit
}

// NewPool returns the pool of a node that may use so many bytes of memory.
func NewPool(memory uint64) *Pool {
	bytes := int64(min(max(memory, minMemory), 1<<50))
	return &Pool{soft: bytes / 32, hard: bytes / 8, turn: make(chan struct{}, 1)}
}

// PoolOf returns the pool of a host, or nil if it has none.
func PoolOf(host any) *Pool {
	if h, ok := host.(optional.MemoryHost[Pool]); ok {
		return h.RequestMemory()
	}
	return nil
}

// reservation is what one request holds of a pool.
type reservation struct {
	pool    *Pool
	waiting chan struct{} // full while one of the request's goroutines waits for the turn

	mu      sync.Mutex
	held    int64
	hasTurn bool
	ended   bool // work that outlives the request holds nothing
}

// Hold counts bytes that the request has in memory.
func (b *Budget) Hold(bytes int64) {
	if b == nil || b.memory.pool == nil {
		return
	}
	r := &b.memory
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.ended {
		r.held += bytes
		r.pool.held.Add(bytes)
	}
}

// Admit waits until the request may take more memory, or returns [ErrBusy]. The caller must not
// hold anything that another request waits for.
func (b *Budget) Admit(ctx context.Context) error {
	if b == nil || b.memory.pool == nil || b.memory.admitted() {
		return nil
	}
	r := &b.memory
	r.waiting <- struct{}{} // the goroutine that waits gives up with the request
	defer func() { <-r.waiting }()
	if r.admitted() {
		return nil
	}
	if b.Crowded() {
		return ErrBusy
	}
	select {
	case r.pool.turn <- struct{}{}:
	case <-ctx.Done():
		return fmt.Errorf("%w: %w", ErrBusy, ctx.Err())
	}
	if b.Crowded() { // answers that were finished meanwhile can be much larger than what they were made of
		<-r.pool.turn
		return ErrBusy
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.hasTurn = !r.ended; r.ended {
		<-r.pool.turn
	}
	return nil
}

// Crowded reports whether the pool is above its hard limit. It is for a request that must not take
// the turn, because it waits for its client or runs long.
func (b *Budget) Crowded() bool {
	return b != nil && b.memory.pool != nil && b.memory.pool.held.Load() > b.memory.pool.hard
}

func (r *reservation) admitted() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.hasTurn || r.held <= smallRequest || r.pool.held.Load() <= r.pool.soft
}

// Keep gives back all memory but so many bytes of finished answers, and lets the next request
// run. So a client that reads slowly holds up nobody.
func (b *Budget) Keep(bytes int64) { b.release(bytes, false) }

// End gives back all memory.
func (b *Budget) End() { b.release(0, true) }

func (b *Budget) release(keep int64, end bool) {
	if b == nil || b.memory.pool == nil {
		return
	}
	r := &b.memory
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ended {
		return
	}
	r.pool.held.Add(keep - r.held)
	if r.hasTurn {
		<-r.pool.turn // never blocks: the turn is this request's
	}
	r.held, r.hasTurn, r.ended = keep, false, end
}
