// Package backoff computes the delays between retries: exponential growth up
// to a limit, and jitter. It never waits itself; use clock.Sleep for that.
//
// The Go client imports it, so it depends on the standard library only.
package backoff

import (
	"math/rand/v2"
	"time"
)

// Policy is an exponential backoff: the first delay is First, and each further
// one is twice the one before. No delay exceeds Max.
type Policy struct {
	First, Max time.Duration
}

// Delay returns the delay to use after n earlier delays, so Delay(0) is the first. A negative n is treated as 0. A
// large n gives Max, and never overflows.
func (p Policy) Delay(n int) time.Duration {
	n = max(n, 0)
	if p.First > p.Max>>n {
		return p.Max
	}
	return p.First << n
}

// Next returns the next delay, given the previous one. It is for callers that keep the last delay instead of a count.
// Next(0) is the first delay.
func (p Policy) Next(previous time.Duration) time.Duration {
	if previous > p.Max/2 {
		return p.Max
	}
	return min(max(2*previous, p.First), p.Max)
}

// Jitter returns a random delay from d/2 to d, so that callers that failed
// together do not retry together. d must not be negative.
func Jitter(d time.Duration) time.Duration {
	return d/2 + rand.N(d/2+1)
}
