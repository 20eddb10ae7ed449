package shardclient

import (
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/wire"
)

// RetentionGrace returns the grace period for a conversation's shorter retention, in milliseconds.
// Below format level 16 none can be stored.
func RetentionGrace(t *cluster.Table, id wire.AppID) int64 {
	if !cluster.KnowsSafeguards(t) {
		return 0
	}
	app, _ := t.App(id)
	return appsettings.Parse(app.Settings).RetentionGrace.Milliseconds()
}
