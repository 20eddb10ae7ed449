package mux

import "time"

const (
	slowYield    = 50 * time.Millisecond
	yieldBackoff = 5 * time.Second
)

// yielder lets the goroutines that are ready to run queue their frames before a write. On a busy node more
// frames then go in one write, and on an idle one it costs nothing. On an overloaded node, Raft's heartbeats
// would wait behind every session that has work, so a slow yield stops it for a while.
type yielder struct{ notBefore time.Time }

func (y *yielder) unlessSlow(yield func()) {
	began := time.Now()
	if began.Before(y.notBefore) {
		return
	}
	if yield(); time.Since(began) > slowYield {
		y.notBefore = began.Add(yieldBackoff)
	}
}
