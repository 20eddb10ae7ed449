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

// While a service is down, a notification stays in its conversation's log, and later ones queue behind it. If only some
// devices fail, they could block the cursor for hours. So their notifications move to a retry queue in memory, and the
// conversation continues.

const (
	// maxAgeMillis is the age after which a message is no longer pushed. A failing service is retried for that long.
	maxAgeMillis = 12 * 60 * 60 * 1000
	// maxRetryKiB limits the memory of a service's retry queue. Beyond it, the conversation or announcement that uses
	// the most loses its oldest notification.
	maxRetryKiB = 50_000
	// retryInterval is how often the queue is checked for backoffs that have ended.
	retryInterval = time.Second
	// maxRetryBackoff limits the backoff of one notification for one device.
	maxRetryBackoff = 10 * time.Minute
)

// retryQueue holds the notifications that have failed for individual devices.
type retryQueue struct {
	mu    sync.Mutex
	lanes map[pushKey]*retryLane // by laneOf
	kib   int
}

// retryLane holds the queued notifications of one conversation or announcement. One goroutine retries them, and removes
// the lane when it is empty.
type retryLane struct {
	items []*retryItem // sorted by offset
	kib   int
}

// retryItem is one notification.
type retryItem struct {
	job     job                     // without devices
	waiting map[string]*retryTarget // by row
	kib     int
}

// retryTarget is a device that is waiting for a queued notification.
type retryTarget struct {
	device      *device
	health      *health
	tries       int
	next        time.Time
	failedAgain bool // it has failed since its last attempt began
}

func laneOf(at pushKey) pushKey {
	return pushKey{conversation: at.conversation, announcement: at.announcement}
}

func (l *retryLane) find(at pushKey) (int, bool) {
	return slices.BinarySearchFunc(l.items, at, func(it *retryItem, at pushKey) int { return cmp.Compare(it.job.at.offset, at.offset) })
}

// add queues a notification for a device. It returns the lane if it had to create one, and the number of notifications
// that it dropped to stay within maxRetryKiB.
func (q *retryQueue) add(e *job, d *device, h *health) (created *retryLane, dropped int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	lane := q.lanes[laneOf(e.at)]
	if lane == nil {
		lane = &retryLane{}
		q.lanes[laneOf(e.at)], created = lane, lane
	}
	i, found := lane.find(e.at)
	if !found {
		it := &retryItem{job: *e, waiting: map[string]*retryTarget{}}
		it.job.devices, it.job.queued = nil, cmp.Or(e.queued, time.Now())
		lane.items = slices.Insert(lane.items, i, it)
		q.grow(lane, it, e.kib())
	}
	it := lane.items[i]
	it.job.hook = e.hook
	if it.waiting[d.row.ID] == nil {
		it.waiting[d.row.ID] = &retryTarget{}
		if !e.queued.IsZero() { // it left the queue in an abandoned request, so derive the backoff from its age
			it.waiting[d.row.ID].next = time.Now().Add(min(time.Since(e.queued), maxRetryBackoff))
		}
		q.grow(lane, it, 1)
	}
	target := it.waiting[d.row.ID]
	target.device, target.health, target.failedAgain = d, h, true
	for q.kib > maxRetryKiB {
		largest := slices.MaxFunc(slices.Collect(maps.Values(q.lanes)), func(a, b *retryLane) int { return cmp.Compare(a.kib, b.kib) })
		dropped += q.remove(largest, largest.items[0])
	}
	return created, dropped
}

// kib estimates the memory of a job without its devices.
func (e *job) kib() int {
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

// remove drops an item, and returns how many devices were waiting for it. The caller holds the lock.
func (q *retryQueue) remove(lane *retryLane, it *retryItem) int {
	waited := len(it.waiting)
	q.grow(lane, it, -it.kib)
	it.waiting, lane.items = nil, slices.DeleteFunc(lane.items, func(other *retryItem) bool { return other == it })
	return waited
}

// has reports whether a notification is in the queue.
func (q *retryQueue) has(at pushKey) (found bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if lane := q.lanes[laneOf(at)]; lane != nil {
		_, found = lane.find(at)
	}
	return found
}

// items returns a lane's remaining items, and how many notifications have expired. It removes the lane if it is empty.
func (q *retryQueue) items(at pushKey, lane *retryLane) (left []*retryItem, expired int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, it := range slices.Clone(lane.items) {
		if len(it.waiting) == 0 || time.Since(it.job.queued) > maxAgeMillis*time.Millisecond {
			expired += q.remove(lane, it)
		}
	}
	if len(lane.items) == 0 {
		delete(q.lanes, laneOf(at))
	}
	return slices.Clone(lane.items), expired
}

// begin starts an attempt. It returns the item's job, and the devices whose backoffs have ended, by row.
func (q *retryQueue) begin(it *retryItem) (job, map[string]*device) {
	q.mu.Lock()
	defer q.mu.Unlock()
	due, now := map[string]*device{}, time.Now()
	for row, target := range it.waiting {
		if now.Before(target.next) {
			continue
		}
		if _, paused := target.health.paused(target.device, false); !paused {
			target.next = now.Add(backoff.Policy{First: firstBackoff, Max: maxRetryBackoff}.Delay(target.tries))
			target.tries, target.failedAgain, due[row] = target.tries+1, false, target.device
		}
	}
	return it.job, due
}

// end removes the devices that need no further attempt. If the attempt returned an error, it removes only devices with
// an outcome.
func (q *retryQueue) end(lane *retryLane, it *retryItem, tried map[string]*device, prog *progress, err error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for row := range tried {
		if target := it.waiting[row]; target != nil && !target.failedAgain && (err == nil || prog.done[row] != 0) {
			delete(it.waiting, row)
			q.grow(lane, it, -1)
		}
	}
}

// resetBackoffs ends the backoffs of all queued notifications.
func (q *retryQueue) resetBackoffs() {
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

// isRetry reports whether an earlier attempt for a message has failed.
func (o *sink) isRetry(at pushKey) bool {
	return o.savedProgress(at) != nil || o.queue.has(at)
}

// postpone moves a notification that has failed for a device to the retry queue. It returns false if the caller must
// retry it instead: for a call, for a probe, or if the service may be down.
func (o *sink) postpone(e *job, p *profile, d *device, a *service.Answer, prog *progress) bool {
	if e.call || e.probe || e.keep || !a.PerToken && !p.health.isolated(d, prog.since) {
		return false
	}
	if a.After.Milliseconds() >= maxAgeMillis {
		return true // drop it, because it would expire before the retry
	}
	lane, dropped := o.queue.add(e, d, &p.health)
	if at := e.at; lane != nil {
		o.app.background.Go(func(ctx context.Context) { o.runRetries(ctx, at, lane) })
	}
	if dropped > 0 && p.health.shouldLog(&service.Answer{Code: "full"}) {
		o.app.logger.Warn("push notifications are dropped, because too many wait for devices that fail", "service", p.name)
	}
	return true
}

// runRetries sends the notifications of a lane, oldest first, until none is left.
func (o *sink) runRetries(ctx context.Context, at pushKey, lane *retryLane) {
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
				prog := newProgress("")
				o.queue.end(lane, it, due, prog, o.retry(ctx, &e, due, prog))
			}
		}
	}
}

// retry rebuilds a queued notification, and sends it to the devices in due that should still get it.
func (o *sink) retry(ctx context.Context, queued *job, due map[string]*device, prog *progress) error {
	if err := o.app.credentials.load(ctx, o.app.settings.Load().Version); err != nil {
		return err
	}
	if queued.source == nil {
		return o.retryAnnouncement(ctx, *queued, due, prog)
	}
	e, err := o.jobFor(ctx, queued.at, queued.source, queued.hook)
	if e == nil {
		return err
	}
	e.queued = queued.queued
	e.devices = slices.DeleteFunc(e.devices, func(d *device) bool { return due[d.row.ID] == nil })
	defer o.app.shown.markDirty(e.at.conversation) // the conversation may change while the requests are in flight
	return o.deliverRest(ctx, e, prog)
}

func (o *sink) retryAnnouncement(ctx context.Context, e job, due map[string]*device, prog *progress) error {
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
	return o.deliverRest(ctx, &e, prog)
}
