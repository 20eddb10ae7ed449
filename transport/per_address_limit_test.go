package transport

import (
	"sync"
	"sync/atomic"
	"testing"
)

// A QUIC connection's slot is released both by its context and by the goroutine that serves it.
func TestSlotIsFreeWhenEitherReleaseReturns(t *testing.T) {
	limit := newPendingLimit(1, 1)
	var (
		current atomic.Pointer[pendingSlot]
		done    atomic.Bool
		other   sync.WaitGroup
	)
	other.Go(func() {
		for !done.Load() {
			if slot := current.Load(); slot != nil {
				slot.release()
			}
		}
	})
	defer other.Wait()
	defer done.Store(true)
	for i := range 100_000 {
		slot, err := limit.acquire("192.0.2.1:1")
		if err != nil {
			t.Fatalf("after %d releases: %v", i, err)
		}
		current.Store(slot)
		slot.release()
	}
}
