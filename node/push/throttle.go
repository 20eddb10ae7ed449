package push

import (
	"sync"
	"time"
)

const (
	// spread is the time over which the messages of one checkInterval are pushed. Pushing them all at once would take
	// CPU time from concurrent sends. It ends before the next interval's grace period starts.
	spread = (checkInterval - grace) * 4 / 5
	// maxGap is the delay between two messages while there are few.
	maxGap = time.Millisecond
)

// pacer spaces out pushes according to the number of messages in the previous interval. It does not limit throughput:
// under a backlog, each interval handles more than twice as many messages as the one before.
//
// Without it, the slowest sends take eight times as long.
type pacer struct {
	mu                sync.Mutex
	next, window      time.Time
	current, previous int // messages in the current window, and in the previous one
}

// wait reserves a time for the next message, and returns the delay until then.
func (p *pacer) wait(at time.Time) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	if window := at.Truncate(checkInterval); !window.Equal(p.window) {
		p.window, p.previous, p.current = window, p.current, 0
	}
	p.current++
	wait := max(p.next.Sub(at), 0)
	p.next = at.Add(wait + min(maxGap, spread/time.Duration(p.previous+1)))
	return wait
}
