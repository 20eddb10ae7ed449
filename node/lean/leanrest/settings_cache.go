package leanrest

import (
	"maps"
	"sync"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/door"
	"github.com/quorate/quorate/wire"
)

// settingsCache keeps the parsed settings of each app, because parsing them is a quarter of the
// work of a small request. Every use compares the texts, so a change takes effect at once.
type settingsCache struct {
	mu   sync.Mutex
	apps map[wire.AppID]*cachedSettings
}

// cachedSettings are shared, and never changed.
type cachedSettings struct {
	texts  map[string]string
	parsed door.Settings
}

func newSettingsCache() *settingsCache {
	return &settingsCache{apps: map[wire.AppID]*cachedSettings{}}
}

// of returns an app's settings. Apps without any share one entry, so unknown ids add none.
func (c *settingsCache) of(app *cluster.App) door.Settings {
	id := app.ID
	if len(app.Settings) == 0 {
		id = ""
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.apps[id]
	if s == nil || !maps.Equal(s.texts, app.Settings) {
		s = &cachedSettings{texts: maps.Clone(app.Settings), parsed: door.ParseSettings(app.Settings)}
		c.apps[id] = s
	}
	return s.parsed
}
