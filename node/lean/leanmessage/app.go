package leanmessage

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/auth"
)

// tenant is an app as the sockets that are bound to it know it. It is shared and
// never changed.
type tenant struct {
	cluster.App
	settings appsettings.Settings
}

// tenantOf returns the app's tenant, with the settings that it has now.
func (d *Door) tenantOf(app cluster.App) *tenant {
	d.mu.Lock()
	defer d.mu.Unlock()
	t := d.tenants[app.ID]
	if t == nil || !slices.Equal(t.Keys(), app.Keys()) || !maps.Equal(t.Settings, app.Settings) {
		t = &tenant{App: app, settings: appsettings.Parse(app.Settings)}
		d.tenants[app.ID] = t
	}
	return t
}

func (t *tenant) keys() auth.Keys {
	return auth.KeysOf(&t.App)
}
