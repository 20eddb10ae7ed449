package push

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/internal/keyedsem"
	"github.com/quorate/quorate/node/push/service"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// patience is how long one request may take.
	patience = 10 * time.Second
	// mostPartly is how many messages are remembered of which only some devices were sent a notice.
	mostPartly = 10_000
	// maxVersions is for how many versions of a message one attempt prepares a notification.
	maxVersions = 3
)

// outlet pushes through one kind of service. It is a [telling.Outlet].
type outlet struct {
	app *App

	kind    string
	permits *keyedsem.Semaphore[destination]
	pools   *keyedsem.Semaphore[bool] // by whether the host answers promptly
	queue   retryQueue
	pace    pace
	answers [service.Wrong + 1]atomic.Uint64 // by outcome

	mu     sync.Mutex
	partly map[place]*partly
}

// partly is a message that some devices have, while others wait.
type partly struct {
	page    string // as its errand has it
	since   time.Time
	done    map[string]service.Outcome // by the ids of their rows
	refused string                     // why the last of them will not have it; empty: all have
}

func newPartly(page string) *partly {
	return &partly{page: page, since: time.Now(), done: map[string]service.Outcome{}}
}

// Name implements [telling.Outlet].
func (o *outlet) Name() string { return "push." + o.kind }

// Hurry implements [telling.Resting].
func (o *outlet) Hurry() {
	o.app.vault.wake()
	o.queue.hurry()
}

// Tell implements [telling.Outlet].
func (o *outlet) Tell(ctx context.Context, _ wire.AppID, id wire.ConversationID, entries []*state.Entry) (int, error) {
	for i, e := range entries {
		m := e.Message
		if !e.MayPush() || o.app.host.Millis()-max(m.Arrived(), e.Stamp) > worth {
			continue
		}
		if err := o.tell(ctx, place{conversation: id, offset: e.Offset}, m); err != nil {
			return i, err
		}
	}
	return len(entries), nil
}

// tell pushes one message. An error says that some devices wait for it still.
func (o *outlet) tell(ctx context.Context, at place, m *state.Message) error {
	if wait := o.pace.wait(time.Now()); wait > 0 && clock.Sleep(ctx, wait) != nil {
		return context.Cause(ctx)
	}
	s := o.app.settings.Load()
	if err := o.app.vault.load(ctx, s.Version); err != nil {
		return err
	}
	if s.Hook == nil && s.Notice == "" && len(m.Push) == 0 {
		return nil
	}
	if err := clock.Sleep(ctx, min(time.Duration(m.Arrived()-o.app.host.Millis())*time.Millisecond+grace, grace)); err != nil {
		return err
	}
	e, err := o.errandOf(ctx, at, m, nil)
	if err != nil {
		return err
	}
	var had *partly
	if e != nil {
		if had, err = o.deliver(ctx, e); err == nil {
			had = nil
		}
		o.app.screens.doubt(at.conversation) // it may have changed while the notifications were on their way
	}
	o.after(at, had)
	return err
}

// errandOf returns what this service is to send for a message now; nil: nothing. A plan may be old
// and a hook may be slow, so the message and its recipients are checked again for each attempt.
func (o *outlet) errandOf(ctx context.Context, at place, m *state.Message, earlier *hookAnswer) (*errand, error) {
	var p *plan
	var e errand
	for range maxVersions + 1 {
		now, name, err := o.app.host.Current(o.app.id, at.conversation, m)
		switch {
		case err != nil || now == nil:
			return nil, err
		case p != nil && p.shows(now):
			return &e, nil
		}
		if p, err = o.app.plans.of(ctx, at, subject{Message: now, name: name}, earlier); err != nil {
			return nil, err
		}
		e = p.errand
		e.source = m
		if e.devices, err = o.recipients(ctx, p); err != nil || len(e.devices) == 0 {
			return nil, err
		}
	}
	return nil, errors.New("the message is edited faster than its notification is prepared")
}

// recipients returns the devices of a plan that this service reaches, and that should be woken
// still. A device that several users share comes once.
func (o *outlet) recipients(ctx context.Context, p *plan) ([]*device, error) {
	s, since := o.app.settings.Load(), o.app.freshFor(p.message)
	if o.retries(p.at) {
		since = o.app.host.Millis()
	}
	all := slices.DeleteFunc(slices.Clone(p.devices), func(d *device) bool { return s.route(d).kind != o.kind })
	all, err := o.app.wakeable(ctx, all, since)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	due, err := o.app.stillDue(p.at.conversation, p.seq, slices.Collect(maps.Keys(usersOf(all))))
	if err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	return slices.DeleteFunc(all, func(d *device) bool {
		drop := !due[d.user] || seen[d.row.ID]
		seen[d.row.ID] = seen[d.row.ID] || !drop
		return drop
	}), nil
}

// deliver sends a notice to the devices of this service that do not have it yet, and returns which ones
// are done. An error says for what others wait.
func (o *outlet) deliver(ctx context.Context, e *errand) (had *partly, why error) {
	had = o.before(e)
	return had, o.deliverRest(ctx, e, had)
}

// deliverRest sends a notice to the devices that are not done yet, and adds their outcomes.
func (o *outlet) deliverRest(ctx context.Context, e *errand, had *partly) (why error) {
	s, now := o.app.settings.Load(), o.app.host.Millis()
	var wanted []*device
	for _, d := range e.devices {
		if d = s.route(d); d.kind == o.kind && had.done[d.row.ID] == 0 && (!d.quiet.contain(now) || e.content.of(d.kind).isSilent()) {
			wanted = append(wanted, e.content.steer(d))
		}
	}
	parcels := o.pack(e, wanted)
	if o.send(ctx, e, parcels); ctx.Err() != nil {
		return context.Cause(ctx)
	}
	for _, one := range parcels {
		if one.abandoned {
			had.done[one.devices[0].row.ID], had.refused = service.Wait, one.profile.name+": an endpoint has not answered in time"
			continue
		}
		why = cmp.Or(o.hear(ctx, e, one, had), why)
	}
	return why
}

// before returns which devices have a message already.
func (o *outlet) before(e *errand) *partly {
	o.mu.Lock()
	defer o.mu.Unlock()
	if p := o.partly[e.at]; p != nil && p.page == e.page {
		return &partly{p.page, p.since, maps.Clone(p.done), p.refused}
	}
	return newPartly(e.page)
}

// after remembers that; nil: all have it.
func (o *outlet) after(at place, p *partly) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if p == nil {
		delete(o.partly, at)
		return
	}
	if len(o.partly) >= mostPartly {
		clear(o.partly) // these devices are sent it again: it shows once
	}
	o.partly[at] = p
}

// hear takes the answers to a parcel. An error says for what some devices wait.
func (o *outlet) hear(ctx context.Context, e *errand, c *parcel, had *partly) (why error) {
	for i, d := range c.devices {
		a := c.answer(i)
		if len(c.answers) > 0 {
			o.answers[a.Outcome].Add(1)
		}
		switch {
		case a.Outcome == service.Wait:
			if o.postpone(e, c.profile, d, a, had) {
				had.done[d.row.ID], had.refused = a.Outcome, c.profile.name+": "+outcomes[a.Outcome]+": "+describe(a)
			} else {
				why = fmt.Errorf("%s does not take it now: %s", c.profile.name, describe(a))
			}
			if c.profile.health.isNews(&service.Answer{Code: "waits"}) { // once for all reasons: they name ports
				o.app.logger.Warn("notices wait for a push service", "service", c.profile.name, "reason", describe(a))
			}
			continue
		case a.Outcome != service.Sent:
			had.refused = c.profile.name + ": " + outcomes[a.Outcome] + ": " + describe(a)
		case e.seq != 0 && !c.notice.Silent && o.app.settings.Load().Withdraw && service.Withdraws(o.kind):
			o.app.screens.show(e, d)
		}
		had.done[d.row.ID] = a.Outcome
		o.settle(ctx, c, d, a)
	}
	return why
}

// settle does what an answer asks for.
func (o *outlet) settle(ctx context.Context, c *parcel, d *device, a *service.Answer) {
	if !d.steered {
		o.app.forget(ctx, c.profile.guard.Add(d.row.ID+" "+d.token.Value, c.at, *a))
	}
	if a.Outcome == service.Sent || a.Outcome == service.Dead && !a.Doubtful {
		return
	}
	if blamed, ok := c.profile.guard.Blamed(); ok {
		a = &blamed
	}
	if a.Outcome != service.Dead && c.profile.health.isNews(a) {
		o.app.logger.Warn("a push service does not take notices", "service", c.profile.name, "reason", describe(a))
	}
}
