package push

import (
	"context"
	"slices"
	"sync"

	"github.com/quorate/quorate/node/classes"
	"github.com/quorate/quorate/wire"
)

const (
	// heldFor is how long the devices of somebody are remembered, in milliseconds. A token that
	// is newer is used later.
	heldFor = 10_000
	// mostHeld is of how many users of an app.
	mostHeld = 20_000
)

// devices are those of an app's users.
type devices struct {
	app  wire.AppID
	host Node

	mu    sync.Mutex
	known map[wire.UserID]held
}

type held struct {
	all   []*device
	until int64
}

// of returns the devices of some users that a service may reach. One on which several of them have
// signed in comes once for each.
func (d *devices) of(ctx context.Context, users []wire.UserID) ([]*device, error) {
	of, err := d.each(ctx, users)
	var all []*device
	for _, u := range users {
		all = append(all, of[u]...)
	}
	return all, err
}

// each returns them by their users.
func (d *devices) each(ctx context.Context, users []wire.UserID) (map[wire.UserID][]*device, error) {
	now := d.host.Millis()
	of, unknown := d.remembered(users, now)
	if len(unknown) == 0 {
		return of, nil
	}
	read, err := classes.NewDevices(d.host.Objects()).Of(ctx, d.app, unknown)
	if err != nil {
		return nil, err
	}
	for user, rows := range read {
		for _, row := range rows {
			if one := deviceOf(row, wire.UserID(user), now); one != nil {
				of[one.user] = append(of[one.user], one)
			}
		}
	}
	d.remember(unknown, of, now+heldFor)
	return of, nil
}

// stillOwned returns devices as they are now, without those that their users no longer have. It
// bypasses the cache.
func (d *devices) stillOwned(ctx context.Context, all []*device) ([]*device, error) {
	if len(all) == 0 {
		return nil, nil
	}
	var users []string
	for user := range usersOf(all) {
		users = append(users, string(user))
	}
	read, err := classes.NewDevices(d.host.Objects()).Of(ctx, d.app, users)
	if err != nil {
		return nil, err
	}
	var owned []*device
	for _, was := range all {
		for _, row := range read[string(was.user)] {
			if row.ID == was.row.ID {
				owned = append(owned, deviceOf(row, was.user, d.host.Millis()))
			}
		}
	}
	return slices.DeleteFunc(owned, func(one *device) bool { return one == nil }), nil
}

func (d *devices) remembered(users []wire.UserID, now int64) (of map[wire.UserID][]*device, unknown []string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	of = map[wire.UserID][]*device{}
	for _, u := range users {
		if h, ok := d.known[u]; ok && now < h.until {
			of[u] = h.all
		} else {
			unknown = append(unknown, string(u))
		}
	}
	return of, unknown
}

func (d *devices) remember(users []string, of map[wire.UserID][]*device, until int64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.known)+len(users) > mostHeld {
		clear(d.known)
	}
	for _, u := range users {
		d.known[wire.UserID(u)] = held{of[wire.UserID(u)], until}
	}
}
