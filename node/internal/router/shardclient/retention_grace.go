package shardclient

import (
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/wire"
)

// RetentionGrace returns the grace period before a conversation's shortened retention takes effect, in milliseconds. It
// returns 0 below format level 16, which cannot store one.
func RetentionGrace(t *cluster.Table, id wire.AppID) int64 {
	if !cluster.KnowsSafeguards(t) {
		return 0
	}
	app, _ := t.App(id)
	return appsettings.Parse(app.Settings).RetentionGrace.Milliseconds()
}
