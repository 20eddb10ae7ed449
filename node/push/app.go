package push

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/internal/keyedsem"
	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/node/hooks"
	"github.com/quorate/quorate/node/push/service"
	"github.com/quorate/quorate/wire"
)

// Options set the addresses of the push services. The zero value uses the real ones.
type Options = service.Options

// Settings are an app's push configuration.
type Settings struct {
	Notice   string     // template for messages without their own push data; if empty, they are not pushed
	Kinds    []string   // the services that the app has credentials for
	Version  uint64     // version of the credentials
	Withdraw bool       // withdraw notifications once their messages are no longer unread
	Hook     hooks.Away // optional; called for each message that has recipients who are away

	PerUser      bool              // a session in the foreground silences all of its user's devices
	Placeholders map[string]string // replace "[image]" and the like in templates, by element kind

	// VerifiedSender forces the title to be the sender's name if the sender has set the notification's content.
	VerifiedSender bool
}

// route redirects a device to the app's webhook if the app has one, but has no credentials for the device's own
// service.
func (s *Settings) route(d *device) *device {
	if d.kind == "webhook" || !slices.Contains(s.Kinds, d.kind) && slices.Contains(s.Kinds, "webhook") {
		return d.viaWebhook()
	}
	return d
}

// App sends the push notifications of one app.
type App struct {
	id     wire.AppID
	host   Node
	logger *slog.Logger

	settings    atomic.Pointer[Settings]
	credentials *credentialCache
	logins      *loginCache
	devices     *deviceCache
	plans       *planCache
	memberCache memberCache
	shown       *shownTracker
	schedule    *schedule
	rings       chan *ring

	background *tasks.Scope // runs retries and abandoned requests

	mu    sync.Mutex
	sinks map[string]*sink // by kind of service
}

// NewApp returns the push sender for an app. The options set the addresses of the services.
func NewApp(app wire.AppID, host Node, o *Options, logger *slog.Logger) *App {
	a := &App{
		id: app, host: host, logger: logger.With("app", app), sinks: map[string]*sink{},
		background: tasks.NewScope(), shown: newShownTracker(), schedule: newSchedule(), rings: make(chan *ring, maxQueuedRings),
		credentials: &credentialCache{app: app, host: host, options: o}, logins: newLoginCache(app, host), devices: &deviceCache{app: app, host: host, known: map[wire.UserID]cachedDevices{}},
	}
	a.settings.Store(&Settings{})
	a.plans = &planCache{fill: a.fillPlan, known: map[pushKey]*plan{}}
	return a
}

// Outlets applies new settings, and returns an event sink for each of the app's services. Repeated calls return the
// same sink for a service.
func (a *App) Outlets(s *Settings) []eventsink.Sink {
	a.settings.Store(s)
	var all []eventsink.Sink
	for _, kind := range s.Kinds {
		all = append(all, a.sink(kind))
	}
	if len(all) == 0 && s.Hook != nil { // the app's hook sends the notifications itself
		all = append(all, a.sink("hook"))
	}
	return all
}

func (a *App) sink(kind string) *sink {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.sinks[kind] == nil {
		a.sinks[kind] = &sink{
			app: a, kind: kind, permits: keyedsem.New[destination](maxConcurrent), pools: keyedsem.New[bool](maxWebPushes),
			queue: retryQueue{lanes: map[pushKey]*retryLane{}}, progress: map[pushKey]*progress{},
		}
	}
	return a.sinks[kind]
}

// Run sends announcements, pushes calls and withdraws notifications, until the context ends.
func (a *App) Run(ctx context.Context) {
	var all sync.WaitGroup
	all.Go(func() { a.runWithdrawals(ctx) })
	all.Go(func() { a.runScans(ctx) })
	all.Go(func() { a.runRings(ctx) })
	a.runSchedule(ctx)
	all.Wait()
}

// Lead must be called when this node becomes the leader of a shard. It never blocks.
func (a *App) Lead() {
	a.memberCache.reset() // the replica may have installed a snapshot, which sends no change notifications
	a.shown.markAllDirty()
	tasks.Signal(a.schedule.rescan)
}

// Count is the key of a counter: a service, and one outcome of its requests.
type Count struct{ Service, Outcome string }

// Count adds this node's outcome counters for the app to a map.
func (a *App) Count(into map[Count]uint64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for kind, o := range a.sinks {
		for outcome, name := range outcomeNames {
			into[Count{kind, name}] += o.answers[outcome].Load()
		}
	}
}

// Close closes all connections. Call it after event delivery has stopped.
func (a *App) Close() {
	_ = a.background.Close() // it never fails
	a.credentials.close()
}
