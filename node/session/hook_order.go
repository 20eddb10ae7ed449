package session

import (
	"sync"
	"time"
)

// hookHold is how long later commands are held if a refused one is not retried. It exceeds the time that a command can
// spend in hooks. A long hold costs little, because retrying any held command ends it.
const hookHold = 5 * time.Minute

// HookOrder keeps a client's commands in order when an interceptor refuses one of them temporarily. It is [Holds] with
// a lock, because hooks return on other goroutines. The zero value holds nothing.
type HookOrder struct {
	mu    sync.Mutex
	holds Holds
}

// Passed reports whether command n must wait for an earlier one. Call it for a lane's commands in arrival order, after
// their interceptors have run. RetryLater means that an interceptor refused this command temporarily.
func (o *HookOrder) Passed(lane string, n uint64, retryLater bool) (behind bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	behind = !o.holds.Empty() && o.holds.Behind(lane, n) > 0
	if retryLater {
		o.holds.Hold(lane, n, hookHold)
	}
	return behind
}
