package sinks

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"sync"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/tracing"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/door"
	"github.com/quorate/quorate/node/events"
	"github.com/quorate/quorate/node/hooks"
	"github.com/quorate/quorate/node/internal/hookqueue"
	"github.com/quorate/quorate/node/internal/interceptors"
	"github.com/quorate/quorate/node/internal/propose"
	"github.com/quorate/quorate/node/internal/pushes"
	"github.com/quorate/quorate/node/internal/replicas"
	"github.com/quorate/quorate/node/moderation"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/node/telling"
	"github.com/quorate/quorate/outbound"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Options configure a [Manager].
type Options struct {
	Meta *cluster.Meta
	// Tracer records the spans of messages. Nil: tracing is off.
	Tracer *tracing.Tracer
	// Interceptors holds each app's LeanEngine.
	Interceptors *interceptors.Registry
	Pushes       *pushes.Manager

	// The manager is created before the replicas, the router and the object store, so it gets
	// functions that return them. [Manager.NewDelivery] calls none of them.
	Replicas func() []*replicas.Replica
	Router   func() *route.Router
	Objects  func() data.Store
	Reports  func() moderation.Reports
	// HookCall reads the accounts and files that the after-hook of an event is called with.
	HookCall func(context.Context, wire.AppID, *document.Event) (*hooks.Call, error)

	// Extra returns sinks that an app has regardless of its settings. It may be nil.
	Extra func(wire.AppID) []telling.Outlet
	// ObjectEvents, if not nil, gets the events of after-hooks instead of the apps' engines.
	ObjectEvents func(context.Context, wire.AppID, *document.Event) error

	// Dialer connects to the apps' servers.
	Dialer *outbound.Dialer
	Wall   clock.Wall
	Logger *slog.Logger
}

// Manager holds the sinks of all apps. It is safe for concurrent use.
type Manager struct {
	// EventCounts and HookCounts are the totals of all replicas, for metrics.
	EventCounts telling.Counts
	HookCounts  hookqueue.Counts

	opts     Options
	updating sync.Mutex // held during an update, so that no replica gets older sinks after newer ones

	mu          sync.Mutex
	webhooks    map[webhookKey]*events.Webhook
	wordReports map[wire.AppID]*moderation.Watch
}

// NewManager returns a manager. [Manager.Run] keeps it up to date.
func NewManager(opts Options) *Manager {
	return &Manager{opts: opts, wordReports: map[wire.AppID]*moderation.Watch{}}
}

// Run updates the sinks of all replicas whenever the table changes, until ctx is done.
func (m *Manager) Run(ctx context.Context) error {
	for {
		changed := m.opts.Meta.Changed()
		m.update()
		select {
		case <-changed:
		case <-ctx.Done():
			return nil
		}
	}
}

// NewDelivery creates the event delivery and the hook queue of a replica that is being opened.
func (m *Manager) NewDelivery(st *state.State, logger *slog.Logger) (*telling.Replica, *hookqueue.Replica) {
	delivery := telling.New(st, telling.Options{
		Millis: m.opts.Wall.Millis, Logger: logger, Sure: m.latest, Counts: &m.EventCounts, Tracer: m.opts.Tracer, Background: m.saveCursor,
	})
	delivery.Want(m.current())
	return delivery, m.newHookQueue(st, logger)
}

func (m *Manager) saveCursor(ctx context.Context, app wire.AppID, c kernel.Command) error {
	ctx, cancel := context.WithTimeout(ctx, propose.Timeout)
	defer cancel()
	_, err := propose.BackgroundAs(ctx, m.opts.Router(), kernel.Header{App: app}, "outlets", c)
	return err
}

// StartDelivery makes a replica deliver its events whenever it leads.
func (m *Manager) StartDelivery(r *replicas.Replica) {
	m.update() // the sinks may have changed while it was being opened
	r.Hooks.Begin()
	r.Events.Begin(func(ctx context.Context, app wire.AppID, c kernel.Command) error {
		ctx, cancel := context.WithTimeout(ctx, propose.Timeout)
		defer cancel()
		if _, err := propose.As(ctx, m.opts.Router(), kernel.Header{App: app}, "outlets", c); err != nil {
			return fmt.Errorf("shard %d: %w", r.ID, err)
		}
		return nil
	})
}

func (m *Manager) update() {
	m.updating.Lock()
	defer m.updating.Unlock()
	sinks, hookApps := m.current(), m.appsWithClassHooks()
	for _, r := range m.opts.Replicas() {
		r.Events.Want(sinks)
		r.Hooks.Want(hookApps)
	}
}

// latest is current after catching up with the meta group, so it reflects every change of settings
// that was committed before the call.
func (m *Manager) latest(ctx context.Context) (map[wire.AppID][]telling.Outlet, error) {
	ctx, cancel := context.WithTimeout(ctx, propose.Timeout)
	defer cancel()
	if err := m.opts.Meta.Refresh(ctx); err != nil {
		return nil, err
	}
	return m.current(), nil
}

// current returns the sinks of each app by the node's table, or nil while some node is too old
// for sinks. A sink whose settings are unchanged is reused.
func (m *Manager) current() map[wire.AppID][]telling.Outlet {
	m.mu.Lock()
	defer m.mu.Unlock()
	table := m.opts.Meta.Table()
	if !cluster.KnowsOutlets(table) {
		return nil
	}
	all := map[wire.AppID][]telling.Outlet{}
	inUse := map[webhookKey]*events.Webhook{}
	for _, app := range table.Apps() {
		if m.opts.Extra != nil {
			all[app.ID] = m.opts.Extra(app.ID)
		}
		if engine, ok := m.opts.Interceptors.App(app.ID).Engine.After(); ok {
			all[app.ID] = append(all[app.ID], engine)
		}
		settings := door.ParseSettings(app.Settings)
		if w := m.wordReporter(app.ID, settings.Words); w != nil {
			all[app.ID] = append(all[app.ID], w)
		}
		if push := m.opts.Pushes.Sinks(app.ID, app.Settings, settings.Push, m.opts.Interceptors.App(app.ID).Engine.Away()); len(push) > 0 {
			all[app.ID] = append(all[app.ID], push...)
		}
		if w := m.webhook(webhookKey{app.ID, settings.Events}, inUse); w != nil {
			all[app.ID] = append(all[app.ID], m.webhookSinks(table, w)...)
		}
		if w := m.webhook(webhookKey{app.ID, events.Settings{URL: settings.Hooks.Services, Secret: settings.Events.Secret}}, inUse); w != nil {
			all[app.ID] = append(all[app.ID], hooks.Services{Server: w})
		}
	}
	m.webhooks = inUse
	gone := func(id wire.AppID) bool {
		_, ok := table.App(id)
		return !ok
	}
	m.opts.Pushes.Forget(gone)
	maps.DeleteFunc(m.wordReports, func(id wire.AppID, _ *moderation.Watch) bool { return gone(id) })
	return all
}
