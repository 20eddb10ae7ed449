package client

import (
	"sync/atomic"
	"time"
)

// lagFactor is how many times the recent lag a ping may take, and the most by which that extends its timeout.
const lagFactor = 5

// lag is how slow pings have recently been, because of the node, the network or this process. With a fixed
// timeout, all clients of an overloaded node would reconnect, and their sign-ins would keep it overloaded.
// The zero value is no lag.
type lag struct{ nanos atomic.Int64 }

// observe takes a ping's round trip. A slow one counts at once, and each fast one takes off a quarter.
func (l *lag) observe(took time.Duration) {
	before := l.nanos.Load()
	l.nanos.Store(max(int64(min(took, time.Minute)), before-before/4))
}

// observeStall takes how late a timer of this process has fired.
func (l *lag) observeStall(late time.Duration) {
	if late > time.Duration(l.nanos.Load()) {
		l.observe(late)
	}
}

// extend returns the timeout for a ping.
func (l *lag) extend(timeout time.Duration) time.Duration {
	return max(timeout, lagFactor*min(time.Duration(l.nanos.Load()), timeout))
}
