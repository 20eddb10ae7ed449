package chat

import (
	"context"
	"runtime"
	"sync"
	"time"
)

const (
	stepsPerProcessor = 8
	// maxHold is how long a step counts against the limit. One that takes longer waits for a shard.
	maxHold = time.Second
)

// stepLimit bounds how many watches of a node take a step at once. Without it, an overload makes their
// queries time out, and each of them then reads its whole list again. With it, lists are late instead,
// and what changes meanwhile is read once.
type stepLimit struct {
	// Steps that follow a failure have their own permits, so that a shard without a leader does not
	// keep the others waiting. So do those of new watches, which come in thousands when a node has died.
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
