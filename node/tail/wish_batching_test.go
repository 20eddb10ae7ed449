package tail

import (
	"testing"

	"github.com/quorate/quorate/virtual"
)

// Many sessions may start and end while a shard has no leader. That must not delay later registrations.
func TestAnOutageLeavesTheBurstWhole(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		tail := newShardTail(nil, 1)
		tail.mu.Lock()
		defer tail.mu.Unlock()
		for range 100 * ungatheredWishes {
			tail.wishSoonLocked([]byte{recordDrop})
		}
		tail.online = true
		for range ungatheredWishes {
			tail.wishSoonLocked([]byte{recordDrop})
		}
		if tail.batching.timer || len(tail.wishes) != ungatheredWishes {
			t.Errorf("%d records are queued, and wait for a timer: %v", len(tail.wishes), tail.batching.timer)
		}
	})
}
