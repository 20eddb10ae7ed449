package backup

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/wire"
)

// appsAndSettings returns the apps and the cluster's settings as they were at the target time. Keys that were revoked
// later stay revoked, because a restore often follows a leak.
func (m *pointInTime) appsAndSettings(ctx context.Context, base, next *Manifest) ([]cluster.App, *cluster.AppState, error) {
	apps, meta := base.Apps, base.Meta
	var later *laterApps
	if !next.hasChangesSince(base) {
		apps = m.guessApps(base, next)
	} else if err := base.Meta.Replay(base.Apps, next.redatedChanges(), func(at time.Time, t *cluster.Table) {
		if later == nil && !at.After(m.until) {
			apps, meta = t.Apps(), cluster.AppStateOf(t)
			return
		}
		if later == nil {
			later = newLaterApps(apps)
		}
		later.see(t.Apps())
	}); err != nil {
		return nil, nil, err
	}
	if later == nil {
		later = newLaterApps(apps)
	}
	if err := m.followApps(ctx, next, later); err != nil {
		return nil, nil, err
	}
	apps = slices.Clone(apps)
	for i := range apps {
		if m.wants(apps[i].ID) {
			m.dropRevokedKeys(&apps[i], &later.apps[i])
		}
	}
	return apps, meta, nil
}

func (m *pointInTime) wants(id wire.AppID) bool { return m.app == "" || m.app == id }

func (m *Manifest) hasChangesSince(base *Manifest) bool {
	return base.Meta != nil && m.ChangesAfter != 0 && m.ChangesAfter == base.Meta.Index
}

// guessApps is the fallback for backups that do not record when apps changed. It prefers the earlier record, which
// cannot contain the mistake that the restore should undo. It warns about every difference.
func (m *pointInTime) guessApps(base, next *Manifest) []cluster.App {
	m.opts.Say("warning: backup %s does not record when apps and settings changed, so they are restored as in backup %s", next.ID, base.ID)
	apps := slices.Clone(base.Apps)
	for _, app := range next.Apps {
		switch i, found := findApp(apps, app.ID); {
		case !m.wants(app.ID):
		case !found:
			m.opts.Say("warning: app %s was created in between, and is restored with the settings in backup %s", app.ID, next.ID)
			apps = slices.Insert(apps, i, app)
		case !maps.Equal(apps[i].Settings, app.Settings):
			names := slices.AppendSeq(slices.Collect(maps.Keys(app.Settings)), maps.Keys(apps[i].Settings))
			names = slices.DeleteFunc(names, func(name string) bool { return app.Settings[name] == apps[i].Settings[name] })
			slices.Sort(names)
			m.opts.Say("warning: check these settings of app %s, which changed in between: %s", app.ID, strings.Join(slices.Compact(names), ", "))
		}
	}
	return apps
}

func findApp(apps []cluster.App, id wire.AppID) (int, bool) {
	return slices.BinarySearchFunc(apps, id, func(a cluster.App, id wire.AppID) int { return strings.Compare(string(a.ID), string(id)) })
}

// laterApps tracks the last known record of some apps. After a deletion, an app of the same id is
// the same app only if it shares a key, as a restored one does.
type laterApps struct {
	apps    []cluster.App
	deleted []bool
}

func newLaterApps(apps []cluster.App) *laterApps {
	return &laterApps{apps: slices.Clone(apps), deleted: make([]bool, len(apps))}
}

func (l *laterApps) see(now []cluster.App) {
	for i := range l.apps {
		at, found := findApp(now, l.apps[i].ID)
		if l.deleted[i] = !found || !l.continuesAs(i, &now[at]); !l.deleted[i] {
			l.apps[i] = now[at]
		}
	}
}

// continuesAs reports whether app is a later record of app i. It is not if it has an unknown key from its creation.
// That app was created again, perhaps from a configuration whose keys were revoked long ago.
func (l *laterApps) continuesAs(i int, app *cluster.App) bool {
	known, shares := l.apps[i].Keys(), false
	for _, key := range app.Keys() {
		if hasKey(known, key) {
			shares = true
		} else if key.Since == 0 {
			return false
		}
	}
	return shares || !l.deleted[i]
}

// followApps feeds later with the apps of a backup, and then with every later state of them in newer backups.
func (a *Archive) followApps(ctx context.Context, previous *Manifest, later *laterApps) error {
	later.see(previous.Apps)
	return a.eachLater(ctx, previous.ID, func(next *Manifest) error {
		if next.hasChangesSince(previous) {
			if err := previous.Meta.Replay(previous.Apps, next.Changes, func(_ time.Time, t *cluster.Table) { later.see(t.Apps()) }); err != nil {
				return err
			}
		}
		later.see(next.Apps)
		previous = next
		return nil
	})
}

// eachLater calls search for each backup that was made after the given one, to find revoked keys. If a backup cannot be
// read or searched, it only warns.
func (a *Archive) eachLater(ctx context.Context, id string, search func(*Manifest) error) error {
	const warning = "warning: backup %s was not searched for revoked keys: %v"
	v, err := a.Inventory(ctx)
	if err != nil {
		return err
	}
	for _, other := range v.unreadableIDs() {
		if other > id {
			a.opts.Say(warning, other, v.Unreadable[other])
		}
	}
	for _, summary := range v.after(id) {
		m, err := a.readManifest(ctx, summary.ID)
		if err == nil {
			err = search(m)
		}
		if err != nil {
			a.opts.Say(warning, summary.ID, err)
		}
	}
	return nil
}

// warnOfRevokedKeys names the keys that an older backup makes valid again.
func (r *restoration) warnOfRevokedKeys(ctx context.Context) error {
	if !r.Until.IsZero() { // a point-in-time restore has already dropped the revoked keys
		return nil
	}
	later := newLaterApps(r.m.Apps)
	err := r.followApps(ctx, r.m, later)
	for i, app := range r.m.Apps {
		for _, key := range app.Keys() {
			if slices.Contains(r.done.Apps, app.ID) && !hasKey(later.apps[i].Keys(), key) {
				r.opts.Say(`warning: key %s of app %s was revoked after this backup: if "quorate app key list" shows it after the restore, revoke it again`, key.Secret.ID(), app.ID)
			}
		}
	}
	return err
}

func hasKey(keys []cluster.AppKey, key cluster.AppKey) bool {
	return slices.ContainsFunc(keys, func(k cluster.AppKey) bool { return k.Secret == key.Secret })
}

// dropRevokedKeys removes the keys that the app's last known record lacks. If that leaves no key of some kind, the app
// gets the newest key of that kind from the last record.
func (m *pointInTime) dropRevokedKeys(app, last *cluster.App) {
	hasKind := func(keys []cluster.AppKey, key cluster.AppKey) bool {
		return slices.ContainsFunc(keys, func(k cluster.AppKey) bool { return k.Master == key.Master && k.Signing == key.Signing })
	}
	var keys []cluster.AppKey
	for _, key := range app.Keys() {
		if hasKey(last.Keys(), key) {
			keys = append(keys, key)
		} else {
			m.opts.Say("key %s of app %s was revoked after that time, and stays revoked", key.Secret.ID(), app.ID)
		}
	}
	for _, key := range last.Keys() {
		switch {
		case hasKey(keys, key):
		case hasKind(app.Keys(), key) && !hasKind(keys, key):
			m.opts.Say("key %s of app %s was created after that time, and takes the place of a revoked key", key.Secret.ID(), app.ID)
			keys = append(keys, key)
		default:
			m.opts.Say("key %s of app %s was created after that time, and is not restored", key.Secret.ID(), app.ID)
		}
	}
	setKeys(app, keys)
}

// setKeys is the inverse of [cluster.App.Keys]. The keys of each kind come newest first.
func setKeys(app *cluster.App, keys []cluster.AppKey) {
	app.Key, app.MasterKey, app.OlderKeys, app.SigningKeys = "", "", nil, nil
	for _, key := range keys {
		switch {
		case key.Signing:
			app.SigningKeys = append(app.SigningKeys, key)
		case key.Master && app.MasterKey == "":
			app.MasterKey, app.MasterKeySince = key.Secret, key.Since
		case !key.Master && app.Key == "":
			app.Key, app.KeySince = key.Secret, key.Since
		default:
			app.OlderKeys = append(app.OlderKeys, key)
		}
	}
}
