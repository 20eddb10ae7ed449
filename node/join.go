package node

import (
	"cmp"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/door"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// Who may come into a new conversation is decided here and put into its command,
// since apply reads no settings of apps.

// chooseJoin says what the app wants where a client has not said who may join, or for how long
// senders can recall.
func chooseJoin(apps *cluster.Table, app wire.AppID, r *pb.CreateConversation) {
	if r.GetPreset() != 0 && (r.Policy == nil || r.Policy.RecallSeconds == nil) {
		if window := chatSettings(apps, app).RecallMillis; window != nil {
			r.Policy = cmp.Or(r.Policy, &pb.Policy{})
			r.Policy.RecallSeconds = new(uint32(*window / 1000))
		}
	}
	basic := r.GetKind() == pb.Kind_KIND_BASIC || r.GetKind() == pb.Kind_KIND_UNSPECIFIED
	if basic && r.GetPreset() == 0 && r.GetJoin() == pb.Join_JOIN_UNSPECIFIED && byInvitation(apps, app) {
		r.Join = pb.Join_JOIN_INVITED
	}
}

// invite does it for the doors of dialects in which nobody can say who may join.
func invite(apps *cluster.Table, app wire.AppID, c kernel.Command) {
	if create, ok := c.(*state.CreateConversation); ok && create.Preset == state.PresetBasic && byInvitation(apps, app) {
		create.Invited = true
	}
}

func byInvitation(apps *cluster.Table, id wire.AppID) bool {
	app, _ := apps.App(id)
	return door.ByInvitation(app.Settings)
}
