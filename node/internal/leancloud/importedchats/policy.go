// Package importedchats decides who can join imported conversations, and counts them for
// "quorate app harden" and "quorate doctor".
//
// An import stores a basic conversation as open. Nodes apply the app's current conversation.join
// before they propose a join, so the setting covers every import at once and writes nothing.
//
// Storing the closed policy does not work. CreateImported has no field for it. SetPolicy refuses
// unique conversations, changes updatedAt and other rules, and counts as a local edit, after which
// imports no longer delete the conversation.
package importedchats

import (
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// FollowsSetting reports whether conversation.join decides who can join a conversation. That ends
// with its first set_policy, unless it is unique: nobody can have chosen to open that.
func FollowsSetting(c *state.Info) bool {
	return isImportedBasic(c) && c.Policy.Join == state.WhoAnyone && (c.Unique || c.Policy.Charter == nil)
}

// ClosedIn reports whether an app closes the conversations that follow its setting.
func ClosedIn(t *cluster.Table, id wire.AppID) bool {
	app, _ := t.App(id)
	return appsettings.ByInvitation(app.Settings)
}

func isImportedBasic(c *state.Info) bool {
	return c.Brought != 0 && c.Policy.Preset == state.PresetBasic
}

// Support counts the nodes and edges that may ignore conversation.join for imported conversations.
type Support struct {
	Outdated    int `json:"outdated,omitempty"`
	Unreachable int `json:"unreachable,omitempty"`
}
