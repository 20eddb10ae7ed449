package client

import (
	"sync"
	"time"
)

const (
	// lagFactor is how many times the recent lag a ping may take, and the most by which that extends its timeout.
	lagFactor = 5
	// lagLife is how long an observation counts. A busy client that gets its answers sends no pings.
	lagLife = time.Minute
)

// lag is how slow pings have recently been, because of the node, the network or this process. With a fixed
// timeout, all clients of an overloaded node would reconnect, and their sign-ins would keep it overloaded.
// The zero value is no lag.
type lag struct {
	mu       sync.Mutex
	took     time.Duration
	observed time.Time
}

func (l *lag) recentLocked() time.Duration {
	if time.Since(l.observed) > lagLife {
		return 0
	}
	return l.took
}

// observe takes a ping's round trip. A slow one counts at once, and each fast one takes off a quarter.
func (l *lag) observe(took time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	before := l.recentLocked()
	l.took, l.observed = max(min(took, time.Minute), before-before/4), time.Now()
}

// observeStall takes how late a timer of this process has fired.
func (l *lag) observeStall(late time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if late > l.recentLocked() {
		l.took, l.observed = min(late, time.Minute), time.Now()
	}
}

// extend returns the timeout for a ping.
func (l *lag) extend(timeout time.Duration) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return max(timeout, lagFactor*min(l.recentLocked(), timeout))
}
