package leanrest

import (
	"testing"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/wire"
)

func TestSettingsCache(t *testing.T) {
	c, app := newSettingsCache(), &cluster.App{ID: testApp, Settings: map[string]string{}}
	for _, value := range []string{"on", "on", "off", "on"} {
		app.Settings["leanmessage.rest.open"] = value
		if got := c.of(app).REST.Open; got != (value == "on") {
			t.Errorf("the setting is %s, and is read as %t", value, got)
		}
	}
	for _, id := range []wire.AppID{testApp, "unknown-1", "unknown-2"} {
		if open := c.of(&cluster.App{ID: id}).REST.Open; open || len(c.apps) != 2 {
			t.Errorf("%s without settings: open is %t with %d entries, want false with 2", id, open, len(c.apps))
		}
	}
}
