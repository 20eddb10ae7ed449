package doctor

import (
	"fmt"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/door"
	"github.com/quorate/quorate/node/internal/adminapi"
	"github.com/quorate/quorate/wire"
)

// checkEdges warns of settings that do not suit a cluster with edge nodes.
func (e *examination) checkEdges(table *cluster.Table) {
	if len(table.Edges()) == 0 {
		return
	}
	if e.status.EdgesRefuseClients() {
		e.warn("nodes", "", adminapi.NoEdgeWarning, `start an edge, or run "quorate node drain NAME --cancel"`)
	}
	if table.EdgesServe(wire.AppID(table.Setting(cluster.SettingOperator))) {
		e.warn("keys", "", "the edges serve the operator app, so they have its master key in memory",
			`keep your users in another app, run "quorate cluster set `+cluster.SettingEdgesOperator+`=off", and then replace that key`)
	}
	for _, app := range table.Apps() {
		if s := door.ParseSettings(app.Settings); servesSDKs(&s) && s.Files.URL == "" && s.Files.Domains == "" {
			e.warn("apps", "", fmt.Sprintf("in app %s, a file's URL keeps the address at which it was uploaded, and breaks when that edge is gone", app.ID),
				`run "quorate app set files.url=URL" with a name that leads to all edges`)
		}
	}
}
