package push

import (
	"context"
	"sync"
	"time"
)

const (
	// atOnce is how many requests one host gets at the same time, with one set of credentials. Calls
	// have as many more, so that they do not queue behind messages.
	atOnce = 64
	// maxWebPushes bounds an app's requests to all Web Push hosts that answer promptly. The other
	// hosts, which may hang, share as many more.
	maxWebPushes = 1024
	// slowRequest is how long a conversation waits for a Web Push endpoint. The request then goes
	// on without it.
	slowRequest = 500 * time.Millisecond
	// slowPage is the same for a page of an announcement, whose record counts only the answers that it waits for.
	slowPage = 3 * time.Second
	// slowService is how long a conversation waits for any other service. The request then goes on, its
	// message stays in the log, and later messages are sent as probes.
	slowService = 2 * time.Second
)

// destination is what requests share a limit for.
type destination struct {
	profile *profile
	host    string
	call    bool
}

// send sends parcels concurrently, and gives their profiles back. Afterwards each has its answers,
// was not sent, or is abandoned.
func (o *outlet) send(ctx context.Context, e *errand, parcels []*parcel) {
	queues := map[destination][]*parcel{}
	for _, c := range parcels {
		to := destination{c.profile, hostOf(c.devices[0]), e.call}
		queues[to] = append(queues[to], c)
	}
	var all sync.WaitGroup
	for to, queue := range queues {
		all.Go(func() { o.sendTo(ctx, e, to, queue) })
	}
	all.Wait()
}

func (o *outlet) sendTo(ctx context.Context, e *errand, to destination, queue []*parcel) {
	limit := slowRequest
	if e.at.announcement != "" {
		limit = slowPage
	}
	began := time.Now()
	// left is how much longer the host is waited for. Each prompt answer extends it.
	left := func() time.Duration {
		return limit - min(time.Since(began), time.Since(to.profile.health.prompt(to.host)))
	}
	var started []*parcel
	stalled := false
	for _, c := range queue {
		var release func()
		if !stalled && !c.paused() {
			release = o.acquire(ctx, to, left)
			stalled = release == nil
		}
		if release == nil {
			o.app.vault.give(c.profile)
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

// detaches reports whether a slow request takes its notification out of the log. Only those to hosts that
// users choose do: the others' notifications must stay in the log until they are accepted.
func (o *outlet) detaches(e *errand) bool { return o.kind == kindWebPush && !e.call }

// acquire waits for the permits of one request. It returns nil when ctx is done. For a call or Web
// Push, it also does when no time is left.
func (o *outlet) acquire(ctx context.Context, to destination, left func() time.Duration) (release func()) {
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

func (o *outlet) acquireWithin(ctx context.Context, to destination, limit time.Duration) (release func()) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	if o.permits.Acquire(ctx, to) != nil {
		return nil
	}
	prompt := !to.profile.health.prompt(to.host).IsZero()
	if o.pools.Acquire(ctx, prompt) != nil {
		o.permits.Release(to)
		return nil
	}
	return func() {
		o.pools.Release(prompt)
		o.permits.Release(to)
	}
}

// start sends a parcel in a goroutine. If it is abandoned meanwhile, that goroutine takes its answers.
func (o *outlet) start(ctx context.Context, e *errand, c *parcel, release func()) {
	c.began, c.done = time.Now(), make(chan struct{})
	if o.detaches(e) {
		ctx = o.app.background.Context()
	}
	run := func(scope context.Context) {
		defer close(c.done)
		defer o.app.vault.give(c.profile)
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(scope, cancel)()
		c.send(ctx)
		if release(); c.claimed.Swap(true) && ctx.Err() == nil {
			o.hearAbandoned(ctx, *e, c)
		}
	}
	if !o.app.background.Go(run) {
		release()
		o.app.vault.give(c.profile)
		close(c.done)
	}
}

// hearAbandoned takes the answers to a request that nobody waits for.
func (o *outlet) hearAbandoned(ctx context.Context, e errand, c *parcel) {
	had := newPartly("")
	e.keep = !o.detaches(&e)
	_ = o.hear(ctx, &e, c, had) // the retry queue, or the message's next attempt, repeats what has failed
	c.outcomes = had.done
	o.app.screens.doubt(e.at.conversation)
}

// awaitOrAbandon waits until the request has ended, but no longer than limit.
func (c *parcel) awaitOrAbandon(limit time.Duration) {
	timer := time.NewTimer(limit)
	defer timer.Stop()
	select {
	case <-c.done:
	case <-timer.C:
		c.abandoned = !c.claimed.Swap(true)
	}
}
