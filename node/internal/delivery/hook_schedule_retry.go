package delivery

import (
	"container/heap"
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/wire"
)

const (
	// maxHookCalls is for how many objects of a class a shard delivers at the same time.
	maxHookCalls = 16
	// maxTracked is how many objects of a class a dispatcher keeps in memory, at about 300 bytes each. It
	// finds further ones in the rows when half of these are done.
	maxTracked = 20_000
	// outageAfter is how many events fail in a row before the server is taken to be down.
	outageAfter = 4
	// A retry comes after firstBackoff, and each further one after twice as long, up to maxBackoff.
	firstBackoff, maxBackoff = 500 * time.Millisecond, 30 * time.Second
)

// object is one with events that wait.
type object struct {
	key document.Key

	// Guarded by the dispatcher's lock.
	due   time.Time
	order uint64 // among those that are due at the same time
	grown bool   // it has got an event since its delivery began

	// Of the goroutine that delivers.
	head     uint64 // the number of the event that has failed last
	tries    uint32 // how often it has
	refusals int    // how often that was its own fault
}

// schedule is a heap of the objects that are not being delivered, by when they are due.
type schedule []*object

func (s *schedule) Len() int      { return len(*s) }
func (s *schedule) Swap(i, j int) { (*s)[i], (*s)[j] = (*s)[j], (*s)[i] }
func (s *schedule) Push(o any)    { *s = append(*s, o.(*object)) }

func (s *schedule) Less(i, j int) bool {
	a, b := (*s)[i], (*s)[j]
	return a.due.Before(b.due) || a.due.Equal(b.due) && a.order < b.order
}

func (s *schedule) Pop() any {
	last := len(*s) - 1
	o := (*s)[last]
	(*s)[last], *s = nil, (*s)[:last]
	return o
}

// lane is the objects of one class. Each class has its own hooks, so each has its own limits and backoff.
type lane struct {
	schedule  schedule
	tracked   int
	active    int
	untracked bool      // the rows may have objects that are not tracked
	outages   int       // events and probes that have failed since a hook has last answered
	paused    time.Time // until when no probe is sent
}

// wait returns how long it is until the next delivery may begin.
func (l *lane) wait() time.Duration {
	if len(l.schedule) == 0 || l.active >= maxHookCalls || l.outages >= outageAfter && l.active > 0 {
		return maxBackoff
	}
	return max(time.Until(l.schedule[0].due), time.Until(l.paused))
}

// hookDispatcher decides when the events of an app's objects in one shard are delivered.
type hookDispatcher struct {
	hookCaller

	stop context.CancelFunc
	wake chan struct{}

	mu        sync.Mutex
	tracked   map[document.Key]*object
	lanes     map[string]*lane // by class; only classes with after-hooks have events
	order     uint64
	unscanned bool    // the rows have not been read yet, or that has failed
	failing   *object // the one whose event has failed last
	reason    string  // why; empty once that event is settled
}

func newHookDispatcher(app wire.AppID, rows hookRows, opts hookOptions, stop context.CancelFunc) *hookDispatcher {
	return &hookDispatcher{
		hookCaller: hookCaller{app, rows, opts}, stop: stop, wake: make(chan struct{}, 1), tracked: map[document.Key]*object{},
		lanes: map[string]*lane{}, unscanned: true,
	}
}

func (d *hookDispatcher) signal() {
	select {
	case d.wake <- struct{}{}:
	default:
	}
}

// queued takes note that an object has an event.
func (d *hookDispatcher) queued(key document.Key) {
	d.mu.Lock()
	defer d.mu.Unlock()
	l := d.lanes[key.Class]
	if l == nil {
		l = &lane{}
		d.lanes[key.Class] = l
	}
	switch o := d.tracked[key]; {
	case o != nil:
		o.grown = true
	case l.tracked >= maxTracked:
		l.untracked = true
	default:
		o = &object{key: key}
		d.tracked[key] = o
		l.tracked++
		d.opts.Counts.Waiting.Add(1)
		d.plan(o, 0)
		d.signal()
	}
}

func (d *hookDispatcher) plan(o *object, after time.Duration) {
	d.order++
	o.due, o.order = time.Now().Add(after), d.order
	heap.Push(&d.lanes[o.key.Class].schedule, o)
}

// hurry ends all backoffs.
func (d *hookDispatcher) hurry() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, l := range d.lanes {
		l.paused = time.Time{}
		for _, o := range l.schedule {
			o.due = time.Time{}
		}
		heap.Init(&l.schedule)
	}
	d.signal()
}

// run works until the context ends.
func (d *hookDispatcher) run(ctx context.Context) {
	var deliveries sync.WaitGroup
	timer := time.NewTimer(maxBackoff)
	defer timer.Stop()
	for ctx.Err() == nil {
		d.scan(ctx)
		o, probe, wait := d.next()
		if o != nil {
			deliveries.Go(func() { d.done(o, probe, d.deliver(ctx, o)) })
			continue
		}
		timer.Reset(wait)
		select {
		case <-d.wake:
		case <-timer.C:
		case <-ctx.Done():
		}
	}
	deliveries.Wait()
	d.mu.Lock()
	defer d.mu.Unlock()
	d.opts.Counts.Waiting.Add(-int64(len(d.tracked)))
}

// scan looks in the rows for objects that are not tracked, if there may be any and there is room.
func (d *hookDispatcher) scan(ctx context.Context) {
	d.mu.Lock()
	wanted := d.unscanned
	d.unscanned = false
	for _, l := range d.lanes {
		if l.untracked && l.tracked <= maxTracked/2 {
			wanted, l.untracked = true, false
		}
	}
	d.mu.Unlock()
	if !wanted {
		return
	}
	err := d.rows.Queues(d.app, func(key document.Key) bool {
		d.queued(key)
		return ctx.Err() == nil
	})
	if err != nil {
		d.opts.Logger.Warn("the events for an app's hooks cannot be read; that is tried again", "app", d.app, "error", err)
		d.mu.Lock()
		defer d.mu.Unlock()
		d.unscanned = true
	}
}

// next returns an object whose delivery is to begin and whether that probes a server that was
// unreachable, or else how long to wait for one.
func (d *hookDispatcher) next() (_ *object, probe bool, wait time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	wait = maxBackoff
	for _, l := range d.lanes {
		if wait = min(wait, l.wait()); wait <= 0 {
			o := heap.Pop(&l.schedule).(*object)
			o.grown = false
			l.active++
			return o, l.outages >= outageAfter, 0
		}
	}
	return nil, false, wait
}

// done takes the result of a delivery.
func (d *hookDispatcher) done(o *object, probe bool, r hookResult) {
	d.mu.Lock()
	defer d.mu.Unlock()
	defer d.signal()
	l := d.lanes[o.key.Class]
	l.active--
	if r.reason != "" || d.failing == o {
		d.failing, d.reason = o, r.reason
	}
	switch {
	case r.reached:
		l.outages, l.paused = 0, time.Time{}
	case r.unreachable && (probe || l.outages < outageAfter) && (o.tries == 1 || l.outages >= outageAfter):
		// Only an event's first failure counts towards an outage: one event may make the server fail for ever.
		if l.outages++; l.outages >= outageAfter {
			l.paused = time.Now().Add(retryDelay(l.outages - outageAfter + 1))
		}
	}
	switch {
	case r.retry:
		d.plan(o, retryDelay(max(int(o.tries), 1)))
	case r.more || o.grown:
		d.plan(o, 0)
	default:
		delete(d.tracked, o.key)
		l.tracked--
		d.opts.Counts.Waiting.Add(-1)
	}
}

// lastFailure returns why the event that has failed last still waits.
func (d *hookDispatcher) lastFailure() string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.reason
}

// retryDelay is the time to wait after so many failures.
func retryDelay(failures int) time.Duration {
	return backoff.Policy{First: firstBackoff, Max: maxBackoff}.Delay(failures - 1)
}
