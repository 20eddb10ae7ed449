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

// Options say where push services are. The zero value is for the real ones.
type Options = service.Options

// Settings say what an app pushes, and how.
type Settings struct {
	Notice   string     // what is shown of messages that say nothing of it themselves; empty: nothing
	Kinds    []string   // the services that the app has credentials for
	Version  uint64     // of these credentials
	Withdraw bool       // notices are taken back when their messages are no longer unread
	Hook     hooks.Away // has a say in each message for which somebody is away; nil: nobody has

	PerUser      bool              // a session in the foreground silences all of its user's devices
	Placeholders map[string]string // what templates show for an element, by its kind, in place of "[image]" and the like

	// VerifiedSender gives a notification whose content a user has set that user's name as its title.
	VerifiedSender bool
}

// route returns a device as it is reached: what no service of the app serves goes to the app's
// own server, if it has one for that.
func (s *Settings) route(d *device) *device {
	if d.kind == "webhook" || !slices.Contains(s.Kinds, d.kind) && slices.Contains(s.Kinds, "webhook") {
		return d.elsewhere()
	}
	return d
}

// App pushes what is said in the conversations of one app.
type App struct {
	id     wire.AppID
	host   Node
	logger *slog.Logger

	settings atomic.Pointer[Settings]
	vault    *vault
	presence *presence
	devices  *devices
	plans    *plans
	rosters  rosters
	screens  *screens
	agenda   *agenda
	rings    chan *ring

	background *tasks.Scope // of retries and abandoned requests

	mu      sync.Mutex
	outlets map[string]*outlet // by kind
}

// NewApp returns the pushes of an app. The options say where the services are.
func NewApp(app wire.AppID, host Node, o *Options, logger *slog.Logger) *App {
	a := &App{
		id: app, host: host, logger: logger.With("app", app), outlets: map[string]*outlet{},
		background: tasks.NewScope(), screens: newScreens(), agenda: newAgenda(), rings: make(chan *ring, maxQueuedRings),
		vault: &vault{app: app, host: host, options: o}, presence: newPresence(app, host), devices: &devices{app: app, host: host, known: map[wire.UserID]held{}},
	}
	a.settings.Store(&Settings{})
	a.plans = &plans{fill: a.fillPlan, known: map[place]*plan{}}
	return a
}

// Outlets returns an outlet for each service of the app, from now on with these settings. That of a
// service is always the same one.
func (a *App) Outlets(s *Settings) []eventsink.Sink {
	a.settings.Store(s)
	var all []eventsink.Sink
	for _, kind := range s.Kinds {
		all = append(all, a.outlet(kind))
	}
	if len(all) == 0 && s.Hook != nil { // such an app wakes phones by itself
		all = append(all, a.outlet("hook"))
	}
	return all
}

func (a *App) outlet(kind string) *outlet {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.outlets[kind] == nil {
		a.outlets[kind] = &outlet{
			app: a, kind: kind, permits: keyedsem.New[destination](atOnce), pools: keyedsem.New[bool](maxWebPushes),
			queue: retryQueue{lanes: map[place]*retryLane{}}, partly: map[place]*partly{},
		}
	}
	return a.outlets[kind]
}

// Run sends announcements, pushes calls and withdraws notices, until the context ends.
func (a *App) Run(ctx context.Context) {
	var all sync.WaitGroup
	all.Go(func() { a.runWithdrawals(ctx) })
	all.Go(func() { a.runReviews(ctx) })
	all.Go(func() { a.runRings(ctx) })
	a.runAgenda(ctx)
	all.Wait()
}

// Lead says that this node begins to lead a shard. It never waits.
func (a *App) Lead() {
	a.rosters.forget() // the replica may have got a snapshot, of whose changes nobody is told
	a.screens.doubtAll()
	tasks.Signal(a.agenda.doubted)
}

// Count is how often a service has given one answer.
type Count struct{ Service, Outcome string }

// Count adds the answers that this node has got for the app.
func (a *App) Count(into map[Count]uint64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for kind, o := range a.outlets {
		for outcome, name := range outcomes {
			into[Count{kind, name}] += o.answers[outcome].Load()
		}
	}
}

// Close ends all connections, when nobody is told anything any more.
func (a *App) Close() {
	_ = a.background.Close() // it never fails
	a.vault.close()
}
