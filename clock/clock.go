// Package clock is the one place where the wall clock is read.
//
// Timeouts, tickers and deadlines use package time as it is: they are
// monotonic, and a synctest bubble makes them virtual. What a user sees or a
// log stores, the wall time, comes from a [Wall], so that a test can make it
// jump on one node without moving the timers.
package clock

import "time"

// Wall returns the wall time. It may jump in either direction.
type Wall func() time.Time

// Trusted returns the wall time, and whether it is certain enough to delete data by. Whatever
// deletes by age reads both in one call, and waits while the time is in doubt.
type Trusted func() (now time.Time, ok bool)

// System is the machine's clock.
func System() time.Time { return time.Now() }

// Millis returns the wall time in milliseconds since 1970.
func (w Wall) Millis() int64 { return w().UnixMilli() }

// OrEpoch returns the trusted time. While the time is in doubt, it returns the first millisecond
// of 1970, at which nothing has expired.
func (t Trusted) OrEpoch() time.Time {
	if now, ok := t(); ok {
		return now
	}
	return time.UnixMilli(1)
}
