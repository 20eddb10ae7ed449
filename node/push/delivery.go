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
	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/internal/keyedsem"
	"github.com/quorate/quorate/node/push/service"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// patience is how long one request may take.
	patience = 10 * time.Second
	// maxVersions is for how many versions of a message one attempt prepares a notification.
	maxVersions = 3
)

// outlet pushes through one kind of service. It is a [eventsink.Sink].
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

// Name implements [eventsink.Sink].
func (o *outlet) Name() string { return "push." + o.kind }

// Hurry implements [eventsink.Pausing].
func (o *outlet) Hurry() {
	o.app.vault.wake()
	o.queue.hurry()
}

// Tell implements [eventsink.Sink].
func (o *outlet) Tell(ctx context.Context, _ wire.AppID, id wire.ConversationID, entries []*state.Entry) (int, error) {
	for i, e := range entries {
		at := place{conversation: id, offset: e.Offset}
		if !o.pushes(e) {
			o.after(at, nil)
			continue
		}
		if had, err := o.attempt(ctx, at, e.Message, nil); err != nil {
			if had != nil {
				o.after(at, had)
			}
			return i, err
		}
		o.after(at, nil)
	}
	return len(entries), nil
}

// pushes reports whether an entry may still cause a notification.
func (o *outlet) pushes(e *state.Entry) bool {
	return e.MayPush() && o.app.host.Millis()-max(e.Message.Arrived(), e.Stamp) <= worth
}

// attempt pushes one message, and returns its progress; nil: it could not be prepared. An error says
// that some devices wait for it still. With blocked rows, the attempt is a probe.
func (o *outlet) attempt(ctx context.Context, at place, m *state.Message, blocked map[string]bool) (*partly, error) {
	var hook *hookAnswer
	if p := o.progress(at); p != nil && p.finished {
		return p, nil
	} else if p != nil {
		hook = p.hook
	}
	e, err := o.prepare(ctx, at, m, hook)
	if err != nil {
		return nil, err
	}
	if e == nil {
		had := newPartly("")
		had.finished = true
		return had, nil
	}
	e.probe, e.blocked = len(blocked) > 0, maps.Clone(blocked)
	had, err := o.deliver(ctx, e)
	had.finished = err == nil
	o.app.screens.doubt(at.conversation) // it may have changed while the notifications were on their way
	return had, err
}

// prepare waits until a message is due, and returns what to send; nil: nothing.
func (o *outlet) prepare(ctx context.Context, at place, m *state.Message, earlier *hookAnswer) (*errand, error) {
	if wait := o.pace.wait(time.Now()); wait > 0 && clock.Sleep(ctx, wait) != nil {
		return nil, context.Cause(ctx)
	}
	s := o.app.settings.Load()
	if err := o.app.vault.load(ctx, s.Version); err != nil {
		return nil, err
	}
	if s.Hook == nil && s.Notice == "" && len(m.Push) == 0 {
		return nil, nil
	}
	if err := clock.Sleep(ctx, min(time.Duration(m.Arrived()-o.app.host.Millis())*time.Millisecond+grace, grace)); err != nil {
		return nil, err
	}
	return o.errandOf(ctx, at, m, earlier)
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
		e.source, e.stale = m, o.retries(at) || time.Since(p.begun) > grace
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
	wanted, err := o.remaining(ctx, e, had)
	if err != nil {
		return err
	}
	parcels := o.pack(e, wanted)
	if o.send(ctx, e, parcels); ctx.Err() != nil {
		return context.Cause(ctx)
	}
	for _, one := range parcels {
		switch {
		case !one.abandoned:
			why = cmp.Or(o.hear(ctx, e, one, had), why)
		case o.detaches(e):
			had.done[one.devices[0].row.ID], had.refused = service.Wait, one.profile.name+": an endpoint has not answered in time"
		default:
			had.inFlight = append(had.inFlight, one)
			for _, d := range one.devices {
				had.wait(d)
			}
		}
	}
	if why == nil && len(had.waiting) > 0 {
		return eventsink.ErrPending
	}
	return why
}

// remaining returns the devices that an attempt sends to, and notes those that must wait.
func (o *outlet) remaining(ctx context.Context, e *errand, had *partly) (wanted []*device, err error) {
	var left []*device
	inFlight := had.collect()
	allBlocked := keepsRequests(o.kind) && e.touchesOutage()
	for _, d := range e.devices {
		switch row := d.row.ID; {
		case had.done[row] != 0:
		case had.ahead[row] != 0:
			had.done[row] = had.ahead[row]
		case inFlight[row], e.blocked[row], allBlocked:
			had.wait(d)
		default:
			left = append(left, d)
		}
	}
	if e.stale {
		if left, err = o.app.devices.stillOwned(ctx, left); err != nil {
			return nil, err
		}
	}
	s, now := o.app.settings.Load(), o.app.host.Millis()
	for _, d := range left {
		if d = s.route(d); d.kind == o.kind && (!d.quiet.contain(now) || e.content.of(d.kind).isSilent()) {
			wanted = append(wanted, e.content.steer(d))
		}
	}
	return wanted, nil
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
				had.outage = had.outage || c.profile.health.down(d)
				had.wait(d)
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
