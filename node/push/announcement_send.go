package push

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/node/classes"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/node/push/announcement"
	"github.com/quorate/quorate/node/push/service"
)

// devicesPage is how many devices an announcement goes to before its place is noted. After a crash so
// many may be sent it again.
const devicesPage = announcement.MaxDevices

// announcing is one step of an announcement: a page of devices for each service that is not waited for.
type announcing struct {
	app *App

	record *announcement.Record
	began  int64

	mu sync.Mutex // of the record
}

// announce takes an announcement one step further, and returns when the next one is due, in milliseconds
// since 1970; 0: never.
func (a *App) announce(ctx context.Context, id string) (int64, error) {
	r, err := a.book().Get(ctx, id)
	if errors.Is(err, data.ErrNotFound) {
		return 0, nil // it was cancelled
	}
	if err != nil {
		return 0, err
	}
	step := &announcing{app: a, record: r, began: a.host.Millis()}
	if due := r.Due(); due == 0 || due > step.began {
		return due, nil
	}
	if len(a.settings.Load().Kinds) == 0 && step.began < r.Until { // somebody may be changing the credentials
		return step.began + patience.Milliseconds(), nil
	}
	if err := step.send(ctx); err != nil {
		return 0, err
	}
	if err := a.book().Note(ctx, r); err != nil {
		return 0, err
	}
	return r.Due(), nil
}

// leave forgets which devices have an announcement that this node is done with.
func (a *App) leave(id string) {
	for _, kind := range a.settings.Load().Kinds {
		a.outlet(kind).after(place{announcement: id}, nil)
	}
}

func (a *App) book() announcement.Book {
	return announcement.Book{App: a.id, Store: a.host.Objects(), Millis: a.host.Millis}
}

// send sends the pages. Services that are equally far share one.
func (s *announcing) send(ctx context.Context) error {
	settings, r := s.app.settings.Load(), s.record
	if err := s.app.vault.load(ctx, settings.Version); err != nil {
		return err
	}
	r.Begin(settings.Kinds)
	c, err := s.content(ctx)
	if c == nil {
		return err
	}
	at := map[string][]string{}
	for kind, lane := range r.Lanes {
		if lane.Due <= s.began {
			at[lane.After] = append(at[lane.After], kind)
		}
	}
	var all sync.WaitGroup
	defer all.Wait()
	for after, kinds := range at {
		e := &errand{at: place{announcement: r.ID}, id: r.ID, page: after, until: time.UnixMilli(r.Until), content: c}
		next, err := s.page(ctx, e)
		for _, kind := range kinds {
			switch o := s.app.outlet(kind); {
			case err != nil:
				s.settle(o, nil, "", fmt.Errorf("look for devices: %w", err))
			case !slices.Contains(settings.Kinds, kind):
				s.settle(o, nil, "", fmt.Errorf("the credentials of %s were dropped", kind))
			default:
				all.Go(func() {
					had, err := o.deliver(ctx, e)
					s.probe(ctx, o, *e, had, next)
					o.after(e.at, had) // the place may not be noted
					s.settle(o, had, next, err)
				})
			}
		}
	}
	return nil
}

// content returns what to send. Without that and without an error, it has ended the announcement.
func (s *announcing) content(ctx context.Context) (*content, error) {
	r := s.record
	c, err := parse(r.Data)
	if s.began >= r.Until && (err == nil || r.Message != "") {
		err = errors.New("it has expired before all devices were sent it")
	} else if r.Message != "" {
		if c, err = s.app.messageContent(ctx, &r.Order); err != nil && !errors.Is(err, errNothingToShow) {
			return nil, err
		}
	}
	if err != nil {
		r.End(err.Error())
		return nil, nil
	}
	c.obey(&r.Order)
	return c, nil
}

// page gives an errand its devices, and returns the last one; empty: there are no more.
func (s *announcing) page(ctx context.Context, e *errand) (last string, err error) {
	rows := s.named()
	if len(rows) == 0 {
		found, err := s.app.host.Objects().Find(ctx, &data.Search{
			App: s.app.id, Class: classes.InstallationClass, By: data.Asker{Node: true},
			Where: s.record.Where, Order: leandoc.ColumnID, After: e.page, Limit: devicesPage, Partial: true,
		})
		if err != nil {
			return "", err
		}
		if rows = found.Objects; len(rows) == devicesPage || found.More {
			last = rows[len(rows)-1].ID
		}
	}
	for i := range rows {
		if d := deviceOf(&rows[i], "", s.began); d != nil {
			e.devices = append(e.devices, d)
		}
	}
	e.devices, err = s.app.addressed(ctx, s.record, e.devices, s.began)
	return last, err
}

// addressed returns those of the devices that are signed in and, for the notification of a message, not in use.
func (a *App) addressed(ctx context.Context, r *announcement.Record, all []*device, since int64) ([]*device, error) {
	all, logins, err := a.signedIn(ctx, all, since)
	if r.Message == "" {
		return all, err
	}
	s := a.settings.Load()
	return slices.DeleteFunc(all, func(d *device) bool { return d.holder() != "" && logins[d.holder()].silences(s, d) }), err
}

// stillAddressed returns devices as they are now, without those that were removed or that the
// announcement's query no longer matches. That is how LeanCloud's SDKs sign a device out.
func (a *App) stillAddressed(ctx context.Context, r *announcement.Record, all []*device) ([]*device, error) {
	if len(r.To.Tokens) > 0 {
		return all, nil // they have no rows
	}
	current, errs := make([]*device, len(all)), make([]error, len(all))
	tasks.ForEach(len(all), atOnce, func(i int) { current[i], errs[i] = a.reread(ctx, all[i].row, r.Where) })
	return slices.DeleteFunc(current, func(d *device) bool { return d == nil }), cmp.Or(errs...)
}

// reread returns the device of a row that has matched a query; nil: it is gone, or matches no longer.
func (a *App) reread(ctx context.Context, was *data.Object, where json.RawMessage) (*device, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	store, by := a.host.Objects(), data.Asker{Node: true}
	row, err := store.Get(ctx, data.Place{App: a.id, Class: classes.InstallationClass, ID: was.ID}, by)
	if errors.Is(err, data.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if row.Version != was.Version && len(where) > 0 {
		query, _ := json.Marshal(map[string]any{leandoc.ColumnID: row.ID, "$and": []json.RawMessage{where}}) // where was JSON
		found, err := store.Find(ctx, &data.Search{App: a.id, Class: classes.InstallationClass, By: by, Where: query, Limit: 1})
		if err != nil || len(found.Objects) == 0 {
			return nil, err
		}
	}
	return deviceOf(row, "", a.host.Millis()), nil
}

// named makes up rows for the devices that an announcement names by their tokens.
func (s *announcing) named() []data.Object {
	var rows []data.Object
	to := &s.record.To
	for i, token := range slices.Compact(slices.Sorted(slices.Values(to.Tokens))) {
		columns := object{}
		for name, value := range map[string]string{"deviceType": to.Type, "vendor": to.Vendor, "deviceProfile": to.Profile, "deviceToken": token} {
			columns[name], _ = json.Marshal(value) // never fails
		}
		rows = append(rows, data.Object{ID: fmt.Sprint(s.record.ID, "-", i), Updated: s.began, Columns: columns})
	}
	return rows
}

// settle writes into the record what came of a service's page.
func (s *announcing) settle(o *outlet, had *partly, next string, why error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.record
	if lane := r.Lanes[o.kind]; why != nil {
		lane.Due = s.app.host.Millis() + backoff.Policy{First: firstPause, Max: longestPause}.Delay(lane.Tries).Milliseconds()
		lane.Tries, lane.Why = lane.Tries+1, why.Error()
		r.Lanes[o.kind] = lane
		return
	}
	for _, outcome := range had.done {
		r.Count(outcome == service.Sent, outcome == service.Dead)
	}
	r.Blame(had.refused)
	if next == "" {
		delete(r.Lanes, o.kind)
		return
	}
	lane := announcement.Lane{After: next, Due: s.began}
	if r.Rate > 0 {
		lane.Due += devicesPage * 1000 / int64(r.Rate)
	}
	r.Lanes[o.kind] = lane
}
