package client

import (
	"time"

	"github.com/quorate/quorate/wire"
)

// congestion limits the calls in flight while the cluster reports overload. As in TCP, the window
// shrinks with a refusal and grows slowly with answers. So most calls wait here, where it costs the
// cluster nothing, and few are refused.
type congestion struct {
	window float64
	shrunk time.Time // calls that were written before it say nothing about the window

	// A long retry time means that the node has a backlog of the app's messages. It would refuse those to
	// other conversations too, so they wait for the same time, and then share one write.
	backlog      *wire.Error
	backlogUntil time.Time
}

const (
	// congestionLife is how long the window holds after it last shrank. Then calls to a shard that
	// does not answer cannot keep the others waiting.
	congestionLife   = 5 * time.Second
	firstWindow      = 16
	windowShrink     = 0.6
	windowGrowthRate = 0.25 // calls for each full window that is answered
	// longRetry is more than the retry time for one slow shard, which says nothing about the others.
	longRetry = time.Second
)

// isOverload reports whether a node has refused a call early, because it is too busy.
func isOverload(err *wire.Error) bool { return err.Code == wire.CodeUnavailable && err.RetryAfter > 0 }

func (g *congestion) holds(now time.Time) bool { return now.Sub(g.shrunk) < congestionLife }

// allows reports whether one more call may be written.
func (g *congestion) allows(inFlight int, now time.Time) bool {
	return inFlight < int(g.window) || !g.holds(now)
}

// refused takes an overload refusal, and reports whether the window has shrunk.
func (g *congestion) refused(written, now time.Time) bool {
	if !written.After(g.shrunk) {
		return false
	}
	if !g.holds(now) {
		g.window = firstWindow
	}
	g.window, g.shrunk = max(g.window*windowShrink, 1), now
	return true
}

// refusedSend takes the overload refusal of a message.
func (g *congestion) refusedSend(refusal *wire.Error, now time.Time) {
	if refusal.RetryAfter >= longRetry && !now.Before(g.backlogUntil) {
		g.backlog, g.backlogUntil = refusal, now.Add(refusal.RetryAfter)
	}
}

func (g *congestion) answered() {
	if g.window > 0 {
		g.window += windowGrowthRate / g.window
	}
}
