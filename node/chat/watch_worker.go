package chat

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/wire/pb"
)

const (
	// gatherFor is the usual interval between the events of a busy watch. What changes meanwhile is sent once.
	gatherFor = 200 * time.Millisecond
	// retryAfter is how long a watch waits when a shard has not answered, or its client does not read.
	retryAfter  = time.Second
	stepTimeout = 30 * time.Second
	// maxQueueBytes bounds the events that wait for a step. Beyond it, the watch reads what it has missed.
	maxQueueBytes = 256 << 10
)

// worker takes the steps of one watch, one after another. Its lock also guards the watch's input.
type worker struct {
	Client
	to    Pusher
	steps *stepLimit
	step  func(ctx context.Context) error // is taken again if it fails
	leave func()                          // follows the last one

	// The rate limit for steps that query or push.
	interval time.Duration
	burst    int

	// The steps' own.
	failed   bool      // the previous one has
	pushed   bool      // one has sent an event
	counted  bool      // this one counts against the rate limit
	paidAt   time.Time // when those so far would end, at one for each interval
	release  func()    // this step's permit; nil: it has made no query
	deadline time.Time // of its queries

	mu                    sync.Mutex
	running, again, ended bool
}

// notify changes the watch's input, and has it take a step.
func (w *worker) notify(change func()) {
	w.mu.Lock()
	change()
	start := !w.running
	w.running, w.again = true, true
	w.mu.Unlock()
	if start {
		w.Host.Go(w.run)
	}
}

func (w *worker) end() { w.notify(func() { w.ended = true }) }

func (w *worker) hasEnded() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.ended
}

func (w *worker) run(ctx context.Context) {
	for ctx.Err() == nil {
		w.mu.Lock()
		again, ended := w.again || w.failed, w.ended
		w.running, w.again = again || ended, false // after its end none starts any more
		w.mu.Unlock()
		if ended {
			w.leave()
		}
		if ended || !again {
			return
		}
		if w.failed = w.step(ctx) != nil; w.release != nil {
			w.release()
		}
		if pause := w.nextPause(); pause > 0 {
			_ = clock.Sleep(ctx, pause) // the loop ends with the node
		}
		w.release, w.counted = nil, false
	}
}

func (w *worker) nextPause() time.Duration {
	if w.failed {
		return retryAfter
	}
	if !w.counted {
		return 0
	}
	now := time.Now()
	owed := max(w.paidAt.Sub(now), 0) + w.interval
	w.paidAt = now.Add(owed)
	return owed - time.Duration(w.burst-1)*w.interval
}

// query runs the part of a step that reads from shards, within the node's limit and the step's timeout.
func (w *worker) query(ctx context.Context, read func(context.Context) error) error {
	if w.release == nil {
		tasks.GrowStack()
		w.release = w.steps.acquire(ctx, w)
		w.counted, w.deadline = true, time.Now().Add(stepTimeout)
	}
	if w.hasEnded() { // under overload, its client may have left while it waited
		return errEnded
	}
	ctx, cancel := context.WithDeadline(ctx, w.deadline)
	defer cancel()
	return read(ctx)
}

var (
	errFull  = errors.New("chat: the session's queue is full")
	errEnded = errors.New("chat: the watch has ended")
)

func (w *worker) push(e *pb.Events) error {
	frame, err := protocol.EncodeEvents(e)
	if err != nil {
		return err
	}
	switch w.counted = true; {
	case w.hasEnded():
		return errEnded
	case !w.to.Push(frame, false):
		return errFull
	}
	w.pushed = true
	return nil
}
