package interceptors

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/hooks"
	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/wire"
)

// QueuesEvents reports whether all nodes are new enough to queue the events for after-hooks, which run after a stored
// object has changed. The first time that it returns false, it logs a warning that names the app and the hook.
func (r *Registry) QueuesEvents(app wire.AppID, h hooks.Hook) bool {
	if cluster.KnowsObjectEvents(r.opts.Meta.Table()) {
		return true
	}
	r.warnOldNodes.Do(func() {
		r.opts.Logger.Warn("after-hooks of classes are not called until all nodes are upgraded", "app", app, "hook", h.String())
	})
	return false
}

// newClassHooks returns the client that calls an app's class hooks. Those hooks run before and after changes to the
// objects of a class (a table). newClassHooks returns nil if the app has no LeanEngine, the server that implements the
// hooks.
func (r *Registry) newClassHooks(app cluster.App, s *appsettings.Settings) *hooks.Classes {
	lists := hookListStore{r.opts.Host.Objects, data.Place{App: app.ID, Class: hookListClass, ID: "engine"}, s.REST.Upstream}
	return hooks.NewClasses(app, *s, hooks.ClassOptions{Host: r.opts.Host, Lists: lists, Dialer: r.dialer(&app), Logger: r.opts.Logger})
}

// hookListClass is an internal class with one object per app. The object holds the last known list of the hooks that
// the app's LeanEngine defines. No HTTP route exposes the class.
const hookListClass = "_HookList"

// hookListStore implements [hooks.ListStore].
type hookListStore struct {
	objects  func() data.Store
	at       data.Place
	upstream string // the URL of the app's LeanEngine
}

// storedHookList is the JSON value in the column "list" of an app's hookListClass object.
type storedHookList struct {
	Upstream string   `json:"upstream"`
	Names    []string `json:"names"`
}

// Load implements [hooks.ListStore]. It ignores a list that was saved for another upstream.
func (l hookListStore) Load(ctx context.Context) ([]string, bool, error) {
	o, err := l.objects().Get(ctx, l.at, data.Asker{Node: true})
	if errors.Is(err, data.ErrNotFound) {
		return nil, false, nil
	}
	var list storedHookList
	if err == nil {
		err = json.Unmarshal(o.Columns["list"], &list)
	}
	if err != nil {
		return nil, false, fmt.Errorf("read the list of hooks: %w", err)
	}
	return list.Names, list.Upstream == l.upstream, nil
}

// Save implements [hooks.ListStore].
func (l hookListStore) Save(ctx context.Context, names []string) error {
	value, _ := json.Marshal(storedHookList{l.upstream, names}) // never fails
	_, err := l.objects().Save(ctx, &data.Save{
		Place: l.at, By: data.Asker{Node: true}, Mode: data.Upsert, Changes: []data.Change{{Path: "list", Op: jsonop.Set, Value: value}},
	})
	return err
}
