package admin

import (
	"cmp"
	"errors"
	"net/http"
	"strings"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/door"
	"github.com/quorate/quorate/node/internal/adminapi"
	"github.com/quorate/quorate/node/internal/httpjson"
	"github.com/quorate/quorate/node/internal/membership"
	"github.com/quorate/quorate/wire"
)

// errNotOperator is the response to the master key of any other app. Released
// command lines match on its text to add a hint.
var errNotOperator = errors.New("this wants the master key of the operator's app")

// Auth checks who calls a route.
type Auth struct {
	table    func() *cluster.Table
	apps     door.Apps
	firstApp wire.AppID
	removed  func() bool
}

// NewAuth returns the access check. firstApp is the first app in the node's
// configuration. removed reports whether the node was removed from the cluster;
// it then refuses all routes that need a key.
func NewAuth(table func() *cluster.Table, apps door.Apps, firstApp wire.AppID, removed func() bool) *Auth {
	return &Auth{table: table, apps: apps, firstApp: firstApp, removed: removed}
}

// Mount registers routes with mux, each behind the checks that it declares.
func (a *Auth) Mount(mux *http.ServeMux, routes []Route) {
	for _, declared := range routes {
		mux.HandleFunc(declared.Pattern, func(rw http.ResponseWriter, r *http.Request) {
			switch {
			case declared.Access != Anyone && !a.authenticate(rw, r, declared):
			case !a.allows(declared.Access, r):
				httpjson.Error(rw, http.StatusForbidden, errNotOperator)
			case declared.AfterUpgrade && !cluster.KnowsLife(a.table()):
				httpjson.Error(rw, http.StatusConflict, cluster.ErrOldNodes)
			default:
				declared.Handle(rw, r)
			}
		})
	}
}

// authenticate checks that the request has a master key of its app. If not, it
// responds and returns false.
func (a *Auth) authenticate(rw http.ResponseWriter, r *http.Request, route Route) bool {
	key, ok := bearerKey(r)
	table := a.table()
	app := callerApp(table, r)
	if closed, ok := table.ClosedApp(callerID(r)); ok && route.aboutCluster() {
		app = closed.App // a restore may be filling the operator's own app
	}
	app.ID = callerID(r) // an unknown app takes the same path as a wrong key
	_, err := door.TryKeys(r.Context(), a.apps, app, key, func(keys auth.Keys) error {
		if !ok || !keys.IsMaster(key) {
			return auth.ErrRefused
		}
		return nil
	})
	switch {
	case a.removed():
		unavailable(rw, membership.ErrRemoved)
	case err == nil:
		return true
	case wire.CodeOf(err) == wire.CodeUnavailable:
		unavailable(rw, err)
	default:
		httpjson.Write(rw, http.StatusUnauthorized, map[string]string{
			"error": "send X-Quorate-App and Authorization: Bearer with its master key", "code": wire.CodeUnauthenticated.String(),
		})
	}
	return false
}

// aboutCluster reports whether the route leaves the caller's own app alone.
func (r Route) aboutCluster() bool {
	return r.Access == Operator || strings.Contains(r.Pattern, " /v1/cluster/")
}

// allows reports whether an authenticated request has the given access.
func (a *Auth) allows(access Access, r *http.Request) bool {
	return access == Anyone || access == MasterKey || access == Operator && callerID(r) == a.Operator()
}

// Operator returns the operator's app. Until one is chosen, it is the first app
// in this node's configuration.
func (a *Auth) Operator() wire.AppID {
	return cmp.Or(wire.AppID(a.table().Setting(adminapi.SettingOperator)), a.firstApp)
}

func bearerKey(r *http.Request) (key string, ok bool) {
	return strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
}

// callerID returns the id of the calling app.
func callerID(r *http.Request) wire.AppID { return wire.AppID(r.Header.Get("X-Quorate-App")) }

// callerApp returns the calling app as the table has it.
func callerApp(table *cluster.Table, r *http.Request) cluster.App {
	app, _ := table.App(callerID(r))
	return app
}

// mayCreate reports whether an app's master key may create apps. In a cluster
// that has not chosen the operator's app, every master key may, with a warning.
func (h *Apps) mayCreate(caller wire.AppID) (warning string, ok bool) {
	if caller == h.operator() {
		return "", true
	}
	if h.meta.Table().Setting(adminapi.SettingOperator) != "" {
		return "", false
	}
	h.logger.Warn("an app is creating another app with its master key: choose the operator's app", "app", caller)
	return noOperatorWarning, true
}
