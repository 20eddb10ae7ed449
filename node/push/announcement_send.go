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

// devicesPage is how many devices get an announcement before its cursor is saved. After a crash, up to this many may
// get it again.
const devicesPage = announcement.MaxDevices

// announcementStep is one step of an announcement. It sends one page of devices for each service that is due.
type announcementStep struct {
	app *App

	record *announcement.Record
	began  int64

	mu sync.Mutex // guards record
}

// announce runs one step of an announcement. It returns when the next step is due, in milliseconds since 1970, or 0 if
// there is none.
func (a *App) announce(ctx context.Context, id string) (int64, error) {
	r, err := a.book().Get(ctx, id)
	if errors.Is(err, data.ErrNotFound) {
		return 0, nil // it was cancelled
	}
	if err != nil {
		return 0, err
	}
	step := &announcementStep{app: a, record: r, began: a.host.Millis()}
	if due := r.Due(); due == 0 || due > step.began {
		return due, nil
	}
	if len(a.settings.Load().Kinds) == 0 && step.began < r.Until { // the credentials may be in the middle of being replaced
		return step.began + requestTimeout.Milliseconds(), nil
	}
	if err := step.send(ctx); err != nil {
		return 0, err
	}
	if err := a.book().Note(ctx, r); err != nil {
		return 0, err
	}
	return r.Due(), nil
}

// clearProgress drops the in-memory progress of an announcement that this node has finished with.
func (a *App) clearProgress(id string) {
	for _, kind := range a.settings.Load().Kinds {
		a.sink(kind).saveProgress(pushKey{announcement: id}, nil)
	}
}

func (a *App) book() announcement.Book {
	return announcement.Book{App: a.id, Store: a.host.Objects(), Millis: a.host.Millis}
}

// send sends the next page for each service that is due. Services with the same cursor share one search for devices.
func (s *announcementStep) send(ctx context.Context) error {
	settings, r := s.app.settings.Load(), s.record
	if err := s.app.credentials.load(ctx, settings.Version); err != nil {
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
		e := &job{at: pushKey{announcement: r.ID}, id: r.ID, page: after, until: time.UnixMilli(r.Until), content: c}
		next, err := s.page(ctx, e)
		for _, kind := range kinds {
			switch o := s.app.sink(kind); {
			case err != nil:
				s.recordResult(o, nil, "", fmt.Errorf("look for devices: %w", err))
			case !slices.Contains(settings.Kinds, kind):
				s.recordResult(o, nil, "", fmt.Errorf("the credentials of %s were dropped", kind))
			default:
				all.Go(func() {
					prog, err := o.deliver(ctx, e)
					s.probe(ctx, o, *e, prog, next)
					o.saveProgress(e.at, prog) // in case the cursor cannot be saved
					s.recordResult(o, prog, next, err)
				})
			}
		}
	}
	return nil
}

// content returns the content to send. If it returns nil and no error, it has ended the announcement.
func (s *announcementStep) content(ctx context.Context) (*content, error) {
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
	c.applyOrder(&r.Order)
	return c, nil
}

// page fills in the devices of a job. It returns the ID of the page's last row, or "" if this is the last page.
func (s *announcementStep) page(ctx context.Context, e *job) (last string, err error) {
	rows := s.explicitRows()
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

// addressed returns the devices that are signed in. If the announcement is for a message, it also omits devices that
// are in the foreground.
func (a *App) addressed(ctx context.Context, r *announcement.Record, all []*device, since int64) ([]*device, error) {
	all, logins, err := a.signedIn(ctx, all, since)
	if r.Message == "" {
		return all, err
	}
	s := a.settings.Load()
	return slices.DeleteFunc(all, func(d *device) bool { return d.holder() != "" && logins[d.holder()].silences(s, d) }), err
}

// stillAddressed rereads devices. It omits those that were removed or no longer match the announcement's query, which
// is how LeanCloud's SDKs sign a device out.
func (a *App) stillAddressed(ctx context.Context, r *announcement.Record, all []*device) ([]*device, error) {
	if len(r.To.Tokens) > 0 {
		return all, nil // they have no rows
	}
	current, errs := make([]*device, len(all)), make([]error, len(all))
	tasks.ForEach(len(all), maxConcurrent, func(i int) { current[i], errs[i] = a.reread(ctx, all[i].row, r.Where) })
	return slices.DeleteFunc(current, func(d *device) bool { return d == nil }), cmp.Or(errs...)
}

// reread reads a device's row again. It returns nil if the row is gone, or no longer matches the query.
func (a *App) reread(ctx context.Context, was *data.Object, where json.RawMessage) (*device, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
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

// explicitRows builds synthetic rows for the push tokens that an announcement lists explicitly.
func (s *announcementStep) explicitRows() []data.Object {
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

// recordResult updates the announcement's record with the result of one service's page.
func (s *announcementStep) recordResult(o *sink, prog *progress, next string, why error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.record
	if lane := r.Lanes[o.kind]; why != nil {
		lane.Due = s.app.host.Millis() + backoff.Policy{First: firstBackoff, Max: maxBackoff}.Delay(lane.Tries).Milliseconds()
		lane.Tries, lane.Why = lane.Tries+1, why.Error()
		r.Lanes[o.kind] = lane
		return
	}
	for _, outcome := range prog.done {
		r.Count(outcome == service.Sent, outcome == service.Dead)
	}
	r.Blame(prog.refused)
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
