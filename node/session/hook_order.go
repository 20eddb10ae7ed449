package session

import (
	"sync"
	"time"
)

// hookHold is how long later commands are held if a refused one is not retried. It exceeds the time that they can
// spend in hooks. A long hold costs little, because the retry of any held command ends it.
const hookHold = 5 * time.Minute

// HookOrder keeps a client's commands in order when an interceptor refuses one of them temporarily. It is
// [Holds] for the goroutines in which hooks return. The zero value holds nothing.
type HookOrder struct {
	mu    sync.Mutex
	holds Holds
}

// Passed takes the commands of a lane in the order of their arrival, after their interceptors. RetryLater says
// that those have refused this one temporarily. It reports whether the command must wait for an earlier one.
func (o *HookOrder) Passed(lane string, n uint64, retryLater bool) (behind bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	behind = !o.holds.Empty() && o.holds.Behind(lane, n) > 0
	if retryLater {
		o.holds.Hold(lane, n, hookHold)
	}
	return behind
}
