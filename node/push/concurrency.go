package push

import (
	"context"
	"sync"
	"time"
)

const (
	// maxConcurrent limits the concurrent requests to one host with one set of credentials. Calls have a separate limit
	// of the same size, so that they do not queue behind messages.
	maxConcurrent = 64
	// maxWebPushes limits an app's concurrent requests to all Web Push hosts that respond promptly. The other hosts,
	// which may hang, share a separate limit of the same size.
	maxWebPushes = 1024
	// slowRequest is how long a conversation waits for a Web Push endpoint. The request then continues in the
	// background.
	slowRequest = 500 * time.Millisecond
	// slowPage replaces slowRequest for a page of an announcement. It is longer, because the record counts only the
	// responses that arrive in time.
	slowPage = 3 * time.Second
	// slowService is how long a conversation waits for any other service. The request then continues in the background,
	// its message stays in the log, and later messages are sent as probes.
	slowService = 2 * time.Second
)

// destination is the key under which requests share a concurrency limit.
type destination struct {
	profile *profile
	host    string
	call    bool
}

// send sends requests concurrently, and releases their profiles. When it returns, each request has been answered,
// skipped or abandoned.
func (o *sink) send(ctx context.Context, e *job, requests []*request) {
	queues := map[destination][]*request{}
	for _, c := range requests {
		to := destination{c.profile, hostOf(c.devices[0]), e.call}
		queues[to] = append(queues[to], c)
	}
	var all sync.WaitGroup
	for to, queue := range queues {
		all.Go(func() { o.sendTo(ctx, e, to, queue) })
	}
	all.Wait()
}

func (o *sink) sendTo(ctx context.Context, e *job, to destination, queue []*request) {
	limit := slowRequest
	if e.at.announcement != "" {
		limit = slowPage
	}
	began := time.Now()
	// left returns the remaining time to wait for the host. Each prompt response extends it.
	left := func() time.Duration {
		return limit - min(time.Since(began), time.Since(to.profile.health.lastPrompt(to.host)))
	}
	var started []*request
	stalled := false
	for _, c := range queue {
		var release func()
		if !stalled && !c.paused() {
			release = o.acquire(ctx, to, left)
			stalled = release == nil
		}
		if release == nil {
			o.app.credentials.release(c.profile)
			continue
		}
		o.start(ctx, e, c, release)
		started = append(started, c)
	}
	for _, c := range started {
		switch {
		case o.detaches(e):
			c.awaitOrAbandon(min(left(), limit-time.Since(c.began)))
		case e.source != nil && e.queued.IsZero():
			c.awaitOrAbandon(slowService - time.Since(c.began))
		default:
			<-c.done
		}
	}
}

// detaches reports whether event delivery moves past a notification whose request is slow. That applies only to Web
// Push, where users choose the host. For other services, the notification must stay in the log until it is accepted.
func (o *sink) detaches(e *job) bool { return o.kind == kindWebPush && !e.call }

// acquire waits for the permits of one request. It returns nil when ctx is done. For a call or Web Push, it also
// returns nil when no time is left.
func (o *sink) acquire(ctx context.Context, to destination, left func() time.Duration) (release func()) {
	if o.kind != kindWebPush && !to.call {
		if o.permits.Acquire(ctx, to) != nil {
			return nil
		}
		return func() { o.permits.Release(to) }
	}
	for release == nil && ctx.Err() == nil && left() > 0 {
		release = o.acquireWithin(ctx, to, left())
	}
	return release
}

func (o *sink) acquireWithin(ctx context.Context, to destination, limit time.Duration) (release func()) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	if o.permits.Acquire(ctx, to) != nil {
		return nil
	}
	prompt := !to.profile.health.lastPrompt(to.host).IsZero()
	if o.pools.Acquire(ctx, prompt) != nil {
		o.permits.Release(to)
		return nil
	}
	return func() {
		o.pools.Release(prompt)
		o.permits.Release(to)
	}
}

// start sends a request in a new goroutine. If the request is abandoned, that goroutine also handles its answers.
func (o *sink) start(ctx context.Context, e *job, c *request, release func()) {
	c.began, c.done = time.Now(), make(chan struct{})
	if o.detaches(e) {
		ctx = o.app.background.Context()
	}
	run := func(scope context.Context) {
		defer close(c.done)
		defer o.app.credentials.release(c.profile)
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(scope, cancel)()
		c.send(ctx)
		if release(); c.claimed.Swap(true) && ctx.Err() == nil {
			o.handleAbandoned(ctx, *e, c)
		}
	}
	if !o.app.background.Go(run) {
		release()
		o.app.credentials.release(c.profile)
		close(c.done)
	}
}

// handleAbandoned handles the answers to a request that the sender has stopped waiting for.
func (o *sink) handleAbandoned(ctx context.Context, e job, c *request) {
	prog := newProgress("")
	e.keep = !o.detaches(&e)
	_ = o.handleAnswers(ctx, &e, c, prog) // failures are retried by the retry queue, or by the message's next attempt
	c.outcomes = prog.done
	o.app.shown.markDirty(e.at.conversation)
}

// awaitOrAbandon waits until the request has ended, but no longer than limit.
func (c *request) awaitOrAbandon(limit time.Duration) {
	timer := time.NewTimer(limit)
	defer timer.Stop()
	select {
	case <-c.done:
	case <-timer.C:
		c.abandoned = !c.claimed.Swap(true)
	}
}
