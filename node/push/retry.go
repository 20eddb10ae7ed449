package push

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/push/service"
)

// While a service is down, a notification waits in its conversation's log, and later ones wait behind
// it. If only some devices fail, they would hold the cursor back for hours. So their notifications move
// to a retry queue in memory, and the conversation goes on.

const (
	// worth is how old a message is of which nobody is told any more, in milliseconds: services that
	// fail are tried so long.
	worth = 12 * 60 * 60 * 1000
	// maxRetryKiB bounds the memory of a service's retry queue. Beyond it, the conversation or
	// announcement that takes most loses its oldest notification.
	maxRetryKiB = 50_000
	// retryInterval is how often the queue is checked for backoffs that have ended.
	retryInterval = time.Second
	// longestRetry bounds the backoff of one notification for one device.
	longestRetry = 10 * time.Minute
)

// retryQueue holds the notifications that single devices have not accepted.
type retryQueue struct {
	mu    sync.Mutex
	lanes map[place]*retryLane // by a place without its offset
	kib   int
}

// retryLane is the part of one conversation or announcement. One goroutine works on it, and removes it.
type retryLane struct {
	items []*retryItem // by offset
	kib   int
}

// retryItem is one notification.
type retryItem struct {
	errand  errand                  // without devices
	waiting map[string]*retryTarget // by row
	kib     int
}

// retryTarget is a device that waits for it.
type retryTarget struct {
	device *device
	health *health
	tries  int
	next   time.Time
	again  bool // it has failed since its last attempt began
}

func laneOf(at place) place {
	return place{conversation: at.conversation, announcement: at.announcement}
}

func (l *retryLane) find(at place) (int, bool) {
	return slices.BinarySearchFunc(l.items, at, func(it *retryItem, at place) int { return cmp.Compare(it.errand.at.offset, at.offset) })
}

// add queues a notification for a device. It returns a lane that is new, and how many
// notifications it has dropped for lack of room.
func (q *retryQueue) add(e *errand, d *device, h *health) (created *retryLane, dropped int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	lane := q.lanes[laneOf(e.at)]
	if lane == nil {
		lane = &retryLane{}
		q.lanes[laneOf(e.at)], created = lane, lane
	}
	i, found := lane.find(e.at)
	if !found {
		it := &retryItem{errand: *e, waiting: map[string]*retryTarget{}}
		it.errand.devices, it.errand.queued = nil, cmp.Or(e.queued, time.Now())
		lane.items = slices.Insert(lane.items, i, it)
		q.grow(lane, it, e.kib())
	}
	it := lane.items[i]
	it.errand.hook = e.hook
	if it.waiting[d.row.ID] == nil {
		it.waiting[d.row.ID] = &retryTarget{}
		if !e.queued.IsZero() { // it left the queue with an abandoned request, so its age says how long it backs off
			it.waiting[d.row.ID].next = time.Now().Add(min(time.Since(e.queued), longestRetry))
		}
		q.grow(lane, it, 1)
	}
	target := it.waiting[d.row.ID]
	target.device, target.health, target.again = d, h, true
	for q.kib > maxRetryKiB {
		largest := slices.MaxFunc(slices.Collect(maps.Values(q.lanes)), func(a, b *retryLane) int { return cmp.Compare(a.kib, b.kib) })
		dropped += q.remove(largest, largest.items[0])
	}
	return created, dropped
}

// kib estimates the memory of an errand without its devices.
func (e *errand) kib() int {
	size := 4 << 10
	if m := e.source; m != nil {
		size += len(m.Body) + len(m.Push)
	}
	if h := e.hook; h != nil {
		if size += len(h.message.Body) + len(h.message.Push) + len(h.Content); h.Only != nil {
			size += 64 * len(*h.Only)
		}
	}
	return size >> 10
}

func (q *retryQueue) grow(lane *retryLane, it *retryItem, kib int) {
	q.kib, lane.kib, it.kib = q.kib+kib, lane.kib+kib, it.kib+kib
}

// remove drops an item, and returns how many devices waited for it. The caller has the lock.
func (q *retryQueue) remove(lane *retryLane, it *retryItem) int {
	waited := len(it.waiting)
	q.grow(lane, it, -it.kib)
	it.waiting, lane.items = nil, slices.DeleteFunc(lane.items, func(other *retryItem) bool { return other == it })
	return waited
}

// has reports whether a notification is in the queue.
func (q *retryQueue) has(at place) (found bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if lane := q.lanes[laneOf(at)]; lane != nil {
		_, found = lane.find(at)
	}
	return found
}

// items returns what a lane has left, and how many notifications have expired. It removes an empty lane.
func (q *retryQueue) items(at place, lane *retryLane) (left []*retryItem, expired int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, it := range slices.Clone(lane.items) {
		if len(it.waiting) == 0 || time.Since(it.errand.queued) > worth*time.Millisecond {
			expired += q.remove(lane, it)
		}
	}
	if len(lane.items) == 0 {
		delete(q.lanes, laneOf(at))
	}
	return slices.Clone(lane.items), expired
}

// begin returns an item's errand, and its devices whose backoffs have ended, by row.
func (q *retryQueue) begin(it *retryItem) (errand, map[string]*device) {
	q.mu.Lock()
	defer q.mu.Unlock()
	due, now := map[string]*device{}, time.Now()
	for row, target := range it.waiting {
		if now.Before(target.next) {
			continue
		}
		if _, paused := target.health.paused(target.device, false); !paused {
			target.next = now.Add(backoff.Policy{First: firstPause, Max: longestRetry}.Delay(target.tries))
			target.tries, target.again, due[row] = target.tries+1, false, target.device
		}
	}
	return it.errand, due
}

// end removes the devices that an attempt is done with. After an error, those are the ones with an outcome.
func (q *retryQueue) end(lane *retryLane, it *retryItem, tried map[string]*device, had *partly, err error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for row := range tried {
		if target := it.waiting[row]; target != nil && !target.again && (err == nil || had.done[row] != 0) {
			delete(it.waiting, row)
			q.grow(lane, it, -1)
		}
	}
}

// hurry ends the queue's own backoffs.
func (q *retryQueue) hurry() {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, lane := range q.lanes {
		for _, it := range lane.items {
			for _, target := range it.waiting {
				target.next = time.Time{}
			}
		}
	}
}

// retries reports whether an earlier attempt for a message has failed.
func (o *outlet) retries(at place) bool {
	return o.progress(at) != nil || o.queue.has(at)
}

// postpone takes over a notification that a device has not accepted. It returns false if the caller
// must retry it: that of a call, of a probe, or of a service that may be down.
func (o *outlet) postpone(e *errand, p *profile, d *device, a *service.Answer, had *partly) bool {
	if e.call || e.probe || e.keep || !a.PerToken && !p.health.isolated(d, had.since) {
		return false
	}
	if a.After.Milliseconds() >= worth {
		return true // it would expire first
	}
	lane, dropped := o.queue.add(e, d, &p.health)
	if at := e.at; lane != nil {
		o.app.background.Go(func(ctx context.Context) { o.runRetries(ctx, at, lane) })
	}
	if dropped > 0 && p.health.isNews(&service.Answer{Code: "full"}) {
		o.app.logger.Warn("push notifications are dropped, because too many wait for devices that fail", "service", p.name)
	}
	return true
}

// runRetries sends the notifications of a lane, oldest first, until none is left.
func (o *outlet) runRetries(ctx context.Context, at place, lane *retryLane) {
	for clock.Sleep(ctx, retryInterval) == nil {
		items, expired := o.queue.items(at, lane)
		if expired > 0 {
			o.app.logger.Debug("push notifications have expired, because their devices kept failing", "service", o.kind, "count", expired)
		}
		if len(items) == 0 {
			return
		}
		for _, it := range items {
			if e, due := o.queue.begin(it); len(due) > 0 {
				had := newPartly("")
				o.queue.end(lane, it, due, had, o.retry(ctx, &e, due, had))
			}
		}
	}
}

// retry sends a notification as it is now, to those of some devices that should still get it.
func (o *outlet) retry(ctx context.Context, queued *errand, due map[string]*device, had *partly) error {
	if err := o.app.vault.load(ctx, o.app.settings.Load().Version); err != nil {
		return err
	}
	if queued.source == nil {
		return o.retryAnnouncement(ctx, *queued, due, had)
	}
	e, err := o.errandOf(ctx, queued.at, queued.source, queued.hook)
	if e == nil {
		return err
	}
	e.queued = queued.queued
	e.devices = slices.DeleteFunc(e.devices, func(d *device) bool { return due[d.row.ID] == nil })
	defer o.app.screens.doubt(e.at.conversation) // it may change while the notifications are on their way
	return o.deliverRest(ctx, e, had)
}

func (o *outlet) retryAnnouncement(ctx context.Context, e errand, due map[string]*device, had *partly) error {
	now := o.app.host.Millis()
	r, err := o.app.book().Get(ctx, e.at.announcement)
	if errors.Is(err, data.ErrNotFound) || now >= e.until.UnixMilli() {
		return nil // it was cancelled, or has expired
	}
	if err != nil {
		return err
	}
	if e.devices, err = o.app.stillAddressed(ctx, r, slices.Collect(maps.Values(due))); err != nil {
		return err
	}
	if e.devices, err = o.app.addressed(ctx, r, e.devices, now); err != nil {
		return err
	}
	return o.deliverRest(ctx, &e, had)
}
