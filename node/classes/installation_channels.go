package classes

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/node/budget"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/wire"
)

// Devices knows which devices a client is signed in on. A device says that in its own row, by
// channels that are called as its clients are. So that nobody has to look through all rows, each
// channel has an object of its own, which lists them.
//
// A row that is in a list may be gone, or have left the channel: who reads the list looks at the row. A
// row that is in no list would be missed. So it comes into the lists after it was saved, and a list
// that does not say that it is whole was made when there were none: its reader searches once for
// what it lacks.
type Devices struct{ store data.Store }

// NewDevices returns the devices of the apps whose objects a store keeps.
func NewDevices(store data.Store) Devices { return Devices{store} }

const (
	// ChannelClass has the lists. No client reads it.
	ChannelClass = "_Channel"

	columnChannels = "channels" // of a device
	columnDevices  = "devices"  // of a list: the ids of rows
	columnWhole    = "whole"    // of a list
	columnMany     = "many"     // the channel is no client's: it has more devices than are listed

	// mostDevices is how many devices a client has that are found by the list. Channels with
	// more are searched for.
	mostDevices = 100
	// fewChannels is how many channels a device may have for every save to check all their lists.
	fewChannels = 100
)

// channelsOf returns the channels of a device.
func channelsOf(row *data.Object) []string {
	var channels []string
	_ = json.Unmarshal(row.Columns[columnChannels], &channels) // else it has none
	return slices.DeleteFunc(channels, func(c string) bool { return c == "" || len(c) > wire.MaxIDBytes })
}

// Note puts a device into the lists of its channels, after its row was saved.
func (d Devices) Note(ctx context.Context, app wire.AppID, row *data.Object) error {
	return d.noteAll(ctx, app, row.ID, channelsOf(row))
}

// noteAdded is Note after a request that has added some channels. Of many channels it notes only
// those, since the request was admitted for no more.
func (d Devices) noteAdded(ctx context.Context, app wire.AppID, row *data.Object, added map[string]bool) error {
	channels := channelsOf(row)
	slices.Sort(channels)
	if channels = slices.Compact(channels); len(channels) > fewChannels {
		channels = slices.DeleteFunc(channels, func(channel string) bool { return !added[channel] })
	}
	return d.noteAll(ctx, app, row.ID, channels)
}

func (d Devices) noteAll(ctx context.Context, app wire.AppID, id string, channels []string) error {
	for _, channel := range channels {
		if err := d.note(ctx, data.Place{App: app, Class: ChannelClass, ID: channel}, id); err != nil {
			return err
		}
	}
	return nil
}

// addedChannels returns the channels that a save of a device may add. It refuses more than the
// request's budget has room for, before anything is changed.
func addedChannels(ctx context.Context, changes []data.Change) (map[string]bool, error) {
	const channelWork = int64(1200 * time.Microsecond) // to read and write its list
	added := map[string]bool{}
	for _, one := range changes {
		if columnOf(one.Path) != columnChannels || one.Op == jsonop.Remove {
			continue
		}
		value, _ := jsonop.Decode(one.Value) // else it adds none
		for _, element := range listed(value) {
			if channel, ok := element.(string); ok {
				added[channel] = true
			}
		}
	}
	if len(added) > fewChannels && !budget.NewMeter(budget.Allowance(ctx)).Spend(channelWork*int64(len(added))) {
		return nil, invalid("%d channels exceed the work limit (leanmessage.limit.work): add up to 500 at a time", len(added))
	}
	return added, nil
}

// roll is a channel's, as it is stored.
type roll struct {
	version     uint64
	devices     []string
	whole, many bool
}

func rollIn(o *data.Object) roll {
	l := roll{version: o.Version, whole: o.Columns[columnWhole] != nil, many: o.Columns[columnMany] != nil}
	_ = json.Unmarshal(o.Columns[columnDevices], &l.devices) // else it is empty
	return l
}

func (d Devices) note(ctx context.Context, at data.Place, id string) error {
	for {
		o, err := d.store.Get(ctx, at, node())
		if errors.Is(err, data.ErrNotFound) {
			o, err = &data.Object{}, nil
		}
		if err != nil {
			return err
		}
		l := rollIn(o)
		if l.many || slices.Contains(l.devices, id) {
			return nil
		}
		if len(l.devices) >= mostDevices {
			if err := d.tidy(ctx, at, &l); err != nil && !errors.Is(err, data.ErrCondition) {
				return err
			}
			continue
		}
		_, err = d.store.Save(ctx, &data.Save{
			Place: at, By: node(), Mode: data.Upsert, Changes: []data.Change{{Path: columnDevices, Op: jsonop.AddUnique, Value: texts([]string{id})}},
		})
		return err
	}
}

// tidy takes out of a full list what does not belong there any more. One that stays full is no
// client's.
func (d Devices) tidy(ctx context.Context, at data.Place, l *roll) error {
	rows, err := d.rows(ctx, at.App, l.devices)
	if err != nil {
		return err
	}
	var left []string
	for id, row := range rows {
		if slices.Contains(channelsOf(row), at.ID) {
			left = append(left, id)
		}
	}
	slices.Sort(left)
	changes := []data.Change{{Path: columnDevices, Op: jsonop.Set, Value: texts(append([]string{}, left...))}}
	if len(left) >= mostDevices {
		changes = []data.Change{{Path: columnDevices, Op: jsonop.Delete}, {Path: columnMany, Op: jsonop.Set, Value: json.RawMessage("true")}}
	}
	_, err = d.store.Save(ctx, &data.Save{Place: at, By: node(), If: l.version, Changes: changes})
	return err
}

// rows reads rows of devices, as far as they are there.
func (d Devices) rows(ctx context.Context, app wire.AppID, ids []string) (map[string]*data.Object, error) {
	rows := map[string]*data.Object{}
	err := findEach(ctx, d.store, data.Search{App: app, Class: InstallationClass, By: node()}, ids, func(o *data.Object) error {
		rows[o.ID] = o
		return nil
	})
	return rows, err
}

// Of returns the rows of the devices that some clients are signed in on.
func (d Devices) Of(ctx context.Context, app wire.AppID, clients []string) (map[string][]*data.Object, error) {
	lists, err := d.lists(ctx, app, clients)
	if err != nil {
		return nil, err
	}
	var ids []string
	for _, l := range lists {
		ids = append(ids, l.devices...)
	}
	slices.Sort(ids)
	rows, err := d.rows(ctx, app, slices.Compact(ids))
	if err != nil {
		return nil, err
	}
	of := map[string][]*data.Object{}
	for client, l := range lists {
		for _, id := range l.devices {
			if row := rows[id]; row != nil && slices.Contains(channelsOf(row), client) {
				of[client] = append(of[client], row)
			}
		}
	}
	return of, nil
}

// lists returns the lists of some clients, each whole.
func (d Devices) lists(ctx context.Context, app wire.AppID, clients []string) (map[string]roll, error) {
	lists := map[string]roll{}
	err := findEach(ctx, d.store, data.Search{App: app, Class: ChannelClass, By: node()}, clients, func(o *data.Object) error {
		lists[o.ID] = rollIn(o)
		return nil
	})
	if err != nil {
		return nil, err
	}
	for some := range slices.Chunk(clients, mostInner) {
		var lacking []string
		for _, client := range some {
			if l := lists[client]; !l.whole || l.many {
				lacking = append(lacking, client)
			}
		}
		if err := d.search(ctx, app, lacking, lists); err != nil {
			return nil, err
		}
	}
	return lists, nil
}

// search looks through all devices for those of clients whose lists are not whole, and completes these.
func (d Devices) search(ctx context.Context, app wire.AppID, clients []string, lists map[string]roll) error {
	if len(clients) == 0 {
		return nil
	}
	query, err := json.Marshal(map[string]any{columnChannels: map[string]any{"$in": clients}})
	if err != nil {
		return err
	}
	devices := map[string][]string{}
	s := &data.Search{App: app, Class: InstallationClass, By: node(), Where: query, Order: leandoc.ColumnID, Limit: mostInner, Only: []string{columnChannels}}
	for {
		found, err := d.store.Find(ctx, s)
		if err != nil {
			return err
		}
		for i := range found.Objects {
			for _, channel := range channelsOf(&found.Objects[i]) {
				devices[channel] = append(devices[channel], found.Objects[i].ID)
			}
		}
		if len(found.Objects) < s.Limit {
			break
		}
		s.After = found.Objects[len(found.Objects)-1].ID
	}
	tasks.ForEach(len(clients), sideBySide, func(i int) {
		if l := lists[clients[i]]; !l.many {
			d.complete(ctx, data.Place{App: app, Class: ChannelClass, ID: clients[i]}, &l, devices[clients[i]])
		}
	})
	for _, client := range clients {
		l := lists[client]
		l.devices = devices[client]
		lists[client] = l
	}
	return nil
}

// complete says in a list that it is whole, unless it has changed since it was read. Then the next
// one who reads it searches again.
func (d Devices) complete(ctx context.Context, at data.Place, l *roll, devices []string) {
	s := &data.Save{Place: at, By: node(), If: l.version, Changes: []data.Change{
		{Path: columnDevices, Op: jsonop.Set, Value: texts(append([]string{}, devices...))}, {Path: columnWhole, Op: jsonop.Set, Value: json.RawMessage("true")},
	}}
	if len(devices) > mostDevices {
		s.Changes = []data.Change{{Path: columnDevices, Op: jsonop.Delete}, {Path: columnMany, Op: jsonop.Set, Value: json.RawMessage("true")}}
	}
	if l.version == 0 {
		s.Mode = data.Create
	}
	_, _ = d.store.Save(ctx, s)
}

// Link has a device get what a client is pushed, or not any more. The device is known by its token or
// by the id that the app has made; one that has no row is none.
func (d Devices) Link(ctx context.Context, client data.Place, device string, on bool) error {
	op := jsonop.AddUnique
	if !on {
		op = jsonop.Remove
	}
	for _, column := range []string{columnInstallation, columnDeviceToken} {
		row, err := d.store.Holder(ctx, data.Place{App: client.App, Class: InstallationClass}, column, device, node())
		if errors.Is(err, data.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		if slices.Contains(channelsOf(row), client.ID) != on {
			row, err = d.store.Save(ctx, &data.Save{
				Place: data.Place{App: client.App, Class: InstallationClass, ID: row.ID}, By: node(),
				Changes: []data.Change{{Path: columnChannels, Op: op, Value: texts([]string{client.ID})}},
			})
		}
		if errors.Is(err, data.ErrNotFound) {
			return nil
		}
		if err != nil || !on {
			return err
		}
		return d.noteAdded(ctx, client.App, row, map[string]bool{client.ID: true})
	}
	return nil
}
