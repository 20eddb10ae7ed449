package push

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/node/push/announcement"
)

const (
	// announcers is how many announcements of an app a node works on at the same time.
	announcers = 16
	// stepTimeout bounds one step of one.
	stepTimeout = 5 * time.Minute
	// reviewEvery is how often old records are removed.
	reviewEvery = time.Hour
	// longestNap bounds the wait for one that is scheduled: the wall clock may be set meanwhile.
	longestNap = time.Minute
)

// agenda knows when the announcements are due whose records are in shards that this node leads.
type agenda struct {
	changed chan struct{} // something may be due
	doubted chan struct{} // there may be some that it does not know

	mu   sync.Mutex
	due  map[string]int64 // by id, in milliseconds since 1970
	busy map[string]bool
}

func newAgenda() *agenda {
	return &agenda{changed: make(chan struct{}, 1), doubted: make(chan struct{}, 1), due: map[string]int64{}, busy: map[string]bool{}}
}

// Announced says that the record of an announcement has changed, in a shard that this node leads. It
// never waits.
func (a *App) Announced(id string) {
	a.agenda.mu.Lock()
	defer a.agenda.mu.Unlock()
	a.agenda.due[id] = a.host.Millis()
	tasks.Signal(a.agenda.changed)
}

// take returns the announcement that is due first, to be given back with done. If it is not yet, or too
// many are worked on, it returns how long to wait.
func (g *agenda) take(now int64) (id string, wait time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	first := now + longestNap.Milliseconds()
	for one, due := range g.due {
		if due < first && !g.busy[one] && len(g.busy) < announcers {
			id, first = one, due
		}
	}
	if first > now {
		return "", time.Duration(first-now) * time.Millisecond
	}
	delete(g.due, id)
	g.busy[id] = true
	return id, 0
}

// done says when it is due again; 0: never.
func (g *agenda) done(id string, due int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	delete(g.busy, id)
	if _, changed := g.due[id]; !changed && due != 0 {
		g.due[id] = due
	}
	tasks.Signal(g.changed)
}

// runAgenda works on announcements until the context ends.
func (a *App) runAgenda(ctx context.Context) {
	var all sync.WaitGroup
	defer all.Wait()
	for ctx.Err() == nil {
		id, wait := a.agenda.take(a.host.Millis())
		if id != "" {
			all.Go(func() {
				due := a.step(ctx, id)
				if due == 0 {
					a.leave(id)
				}
				a.agenda.done(id, due)
			})
			continue
		}
		select {
		case <-a.agenda.changed:
		case <-time.After(wait):
		case <-ctx.Done():
		}
	}
}

// step returns when an announcement is due again here; 0: never.
func (a *App) step(ctx context.Context, id string) int64 {
	if !a.host.Leads(announcement.Place(a.id, id)) {
		return 0
	}
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	due, err := a.announce(ctx, id)
	if err != nil {
		a.logger.Debug("an announcement waits", "announcement", id, "error", err)
		return a.host.Millis() + firstPause.Milliseconds()
	}
	return due
}

// runReviews takes over what other leaders have left, and removes old records, until the context ends.
func (a *App) runReviews(ctx context.Context) {
	for ctx.Err() == nil {
		wait := reviewEvery
		if err := a.review(ctx); err != nil {
			a.logger.Debug("announcements are not known yet", "error", err)
			wait = firstPause
		}
		select {
		case <-a.agenda.doubted:
		case <-time.After(wait):
		case <-ctx.Done():
		}
	}
}

func (a *App) review(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if err := a.book().EachOpen(ctx, a.Announced); err != nil || !a.host.Leads(vaultOf(a.id)) { // one node is enough for the rest
		return err
	}
	book := a.book()
	if host, ok := a.host.(TrustedClock); ok {
		book.Millis = host.TrustedMillis
	}
	return book.Tidy(ctx)
}
