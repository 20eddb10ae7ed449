package transport

import (
	"fmt"
	"net/netip"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/internal/netprefix"
)

// pendingLimit bounds the connections that have not signed in, both in total and per address prefix, so that one
// network cannot use up all slots.
type pendingLimit struct {
	max, maxPerPrefix int
	proxies           Proxies // may be nil
	mu                struct {
		sync.Mutex
		total    int
		byPrefix map[netip.Prefix]int
	}
}

func newPendingLimit(limit, limitPerPrefix int) *pendingLimit {
	g := &pendingLimit{max: limit, maxPerPrefix: limitPerPrefix}
	g.mu.byPrefix = make(map[netip.Prefix]int)
	return g
}

// pendingSlot is one connection's slot in a pendingLimit. It is released once, at sign-in or when the connection ends.
type pendingSlot struct {
	limit    *pendingLimit
	prefix   netip.Prefix
	released atomic.Bool

	onSignIn func() // optional; called when the client signs in; owned by the goroutine that serves the connection
}

// acquire reserves a slot for a connection from remote. It returns ErrRefused if a limit is reached.
func (g *pendingLimit) acquire(remote string) (*pendingSlot, error) {
	prefix, exempt := netprefix.Of(remote), g.proxies != nil && g.proxies.IsProxy(remote)
	g.mu.Lock()
	defer g.mu.Unlock()
	switch {
	case g.mu.total >= g.max:
		return nil, fmt.Errorf("%w: %d connections have not signed in", ErrRefused, g.mu.total)
	case g.mu.byPrefix[prefix] >= g.maxPerPrefix && !exempt:
		return nil, fmt.Errorf("%w: %d connections from %s have not signed in", ErrRefused, g.maxPerPrefix, prefix)
	}
	g.mu.total++
	g.mu.byPrefix[prefix]++
	return &pendingSlot{limit: g, prefix: prefix}, nil
}

// signIn runs onSignIn and releases the slot.
func (t *pendingSlot) signIn() {
	if f := t.onSignIn; f != nil {
		t.onSignIn = nil
		f()
	}
	t.release()
}

// release frees the slot once. The slot is free when any call returns, including a concurrent one.
func (t *pendingSlot) release() {
	if t.released.Load() {
		return
	}
	g := t.limit
	g.mu.Lock()
	defer g.mu.Unlock()
	if t.released.Swap(true) { // under the lock, so that whoever sees the flag also finds the counts reduced
		return
	}
	g.mu.total--
	if g.mu.byPrefix[t.prefix]--; g.mu.byPrefix[t.prefix] == 0 {
		delete(g.mu.byPrefix, t.prefix)
	}
}

// count returns the number of slots in use.
func (g *pendingLimit) count() int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.mu.total
}

// busy reports whether more than half of the slots are in use.
func (g *pendingLimit) busy() bool { return g.count() > g.max/2 }
