package chat

import (
	"context"
	"runtime"
	"sync"
	"time"
)

const (
	stepsPerProcessor = 8
	// maxHold is how long a step can hold a permit. A step that takes longer is waiting for a shard.
	maxHold = time.Second
)

// stepLimit bounds how many of a node's watches run a step at once. Without it, overload makes their queries time out,
// and each watch then reads its whole list again. With it, updates are only delayed, and the changes that accumulate
// are read once.
type stepLimit struct {
	// Retries have their own permits, so that a shard without a leader does not block other watches. New watches also
	// have their own, because thousands arrive at once when a node fails.
	first, retry, start chan struct{}
}

func newStepLimit() *stepLimit {
	n := stepsPerProcessor * max(2, runtime.GOMAXPROCS(0))
	return &stepLimit{first: make(chan struct{}, n), retry: make(chan struct{}, n), start: make(chan struct{}, n)}
}

// permitsOf returns the permits for a watch's next step.
func (l *stepLimit) permitsOf(w *worker) chan struct{} {
	switch {
	case w.failed:
		return l.retry
	case !w.pushed:
		return l.start
	default:
		return l.first
	}
}

// acquire waits for a permit, or until ctx is done.
func (l *stepLimit) acquire(ctx context.Context, w *worker) (release func()) {
	permits := l.permitsOf(w)
	select {
	case permits <- struct{}{}:
	case <-ctx.Done():
		return func() {}
	}
	giveBack := sync.OnceFunc(func() { <-permits })
	timer := time.AfterFunc(maxHold, giveBack)
	return func() {
		timer.Stop()
		giveBack()
	}
}
