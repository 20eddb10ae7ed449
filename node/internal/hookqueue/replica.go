// Package hookqueue delivers the events that shards have queued for the after-hooks of objects.
// It runs beside each replica, and works while that replica leads.
//
// What always holds:
//
//   - An event is deleted only after it was delivered, so it is delivered at least once. A new leader
//     repeats what the old one had delivered and not yet acknowledged.
//   - The events of one object are delivered one at a time, in the order of its changes.
//   - An object whose events fail holds up no other. An event that is refused five times, or still fails
//     after a day, becomes a dead letter, and the object's next event follows.
//   - While an app's server is unreachable, a shard probes it with one event of each class at a time.
//   - A class whose hooks hang or fail delays no other class.
//   - Nothing runs for an app that has no server.
//
// Unlike conversations, objects have no log to read later. So a write with an after-hook queues its
// event under the object's slot, in the same command. A write without one stores nothing extra.
package hookqueue

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Rows reads the events of a shard: see [document.Queries].
type Rows interface {
	Queues(app wire.AppID, f func(document.Key) bool) error
	Events(key document.Key, mostBytes int) ([]*document.Event, error)
}

// Options are what a [Replica] needs.
type Options struct {
	// Deliver calls an event's hook. A [telling.ErrRefused] says that the fault lies with this event;
	// any other error, that the app's server is unreachable.
	Deliver func(ctx context.Context, app wire.AppID, e *document.Event) error
	// Settle proposes a command to the shard.
	Settle func(ctx context.Context, app wire.AppID, c *document.Settle) error
	Millis func() int64 // the wall clock
	Logger *slog.Logger
	Counts *Counts
}

// Counts are a node's metrics of deliveries.
type Counts struct {
	Delivered, Failed, Letters atomic.Uint64
	Waiting                    atomic.Int64 // objects with events, in the shards that the node leads
}

// Replica delivers the events of one shard. Its methods may be called from any goroutine, and but for
// Close they never block.
type Replica struct {
	rows Rows
	opts Options

	mu          sync.Mutex
	apps        []wire.AppID
	leads       bool
	begun       bool
	dispatchers map[wire.AppID]*dispatcher
	running     sync.WaitGroup
}

// New returns the delivery of a shard's replica, which does nothing before [Replica.Begin].
func New(rows Rows, opts Options) *Replica {
	return &Replica{rows: rows, opts: opts, dispatchers: map[wire.AppID]*dispatcher{}}
}

// Want sets the apps that have a server. The events of others stay where they are.
func (r *Replica) Want(apps []wire.AppID) { r.change(func() { r.apps = apps }) }

// Lead says whether the replica leads, and is ready.
func (r *Replica) Lead(leads bool) { r.change(func() { r.leads = leads }) }

// Begin allows deliveries.
func (r *Replica) Begin() { r.change(func() { r.begun = true }) }

// Close ends all deliveries, and waits for them.
func (r *Replica) Close() {
	r.change(func() { r.begun = false })
	r.running.Wait()
}

// change applies a change, and has one dispatcher run for each app that needs one.
func (r *Replica) change(apply func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	apply()
	var wanted []wire.AppID
	if r.leads && r.begun {
		wanted = r.apps
	}
	for app, d := range r.dispatchers {
		if !slices.Contains(wanted, app) {
			d.stop()
			delete(r.dispatchers, app)
		}
	}
	for _, app := range wanted {
		if r.dispatchers[app] == nil {
			ctx, stop := context.WithCancel(context.Background())
			d := newDispatcher(app, r.rows, r.opts, stop)
			r.dispatchers[app] = d
			r.running.Go(func() { d.run(ctx) })
		}
	}
}

// Reason returns why an app's events wait. It is empty if this replica knows of no failure.
func (r *Replica) Reason(app wire.AppID) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if d := r.dispatchers[app]; d != nil {
		return d.lastFailure()
	}
	if !slices.Contains(r.apps, app) {
		return "the app has no engine or no hook key: see leancloud.upstream and leancloud.hooks.*"
	}
	return ""
}

// Applied takes note of the events that an entry has queued.
func (r *Replica) Applied(a *state.Applied) {
	if len(a.Events)+len(a.Hurried) == 0 {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, key := range a.Events {
		if d := r.dispatchers[key.App]; d != nil {
			d.queued(key)
		}
	}
	for _, app := range a.Hurried {
		if d := r.dispatchers[app]; d != nil {
			d.hurry()
		}
	}
}
