package mux

import "time"

const (
	slowYield    = 50 * time.Millisecond
	yieldBackoff = 5 * time.Second
)

// yielder yields the processor before a connection's writer goroutine writes, so that other runnable goroutines can
// queue their frames first. Yielding makes writes larger on a busy node, and costs nothing on an idle one. On an
// overloaded node, yielding would delay Raft's heartbeats until the goroutine of every client had run. So if one yield
// takes longer than slowYield, the yielder stops yielding until yieldBackoff has passed.
type yielder struct{ notBefore time.Time }

// yieldUnlessSlow calls the given function, unless a recent yield was slow.
func (y *yielder) yieldUnlessSlow(yield func()) {
	began := time.Now()
	if began.Before(y.notBefore) {
		return
	}
	if yield(); time.Since(began) > slowYield {
		y.notBefore = began.Add(yieldBackoff)
	}
}
