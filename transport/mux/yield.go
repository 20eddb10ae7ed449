package mux

import "time"

const (
	slowYield    = 50 * time.Millisecond
	yieldBackoff = 5 * time.Second
)

// yielder yields the processor before a write, so that runnable goroutines can queue their frames first. This makes
// batches larger on a busy node, and costs nothing on an idle one. On an overloaded node it would delay Raft's
// heartbeats behind every runnable session. So a yield that takes longer than slowYield disables yielding for
// yieldBackoff.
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
