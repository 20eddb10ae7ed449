package doctor

import (
	"fmt"
	"slices"
	"strings"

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
	e.checkEdgeKeys(table)
	e.checkEdgeDomains(table)
	for _, app := range table.Apps() {
		if s := door.ParseSettings(app.Settings); servesSDKs(&s) && s.Files.URL == "" && s.Files.Domains == "" {
			e.warn("apps", "", fmt.Sprintf("in app %s, a file's URL keeps the address at which it was uploaded, and breaks when that edge is gone", app.ID),
				`run "quorate app set files.url=URL" with a name that leads to all edges`)
		}
	}
}

func (e *examination) checkEdgeKeys(table *cluster.Table) {
	if !slices.ContainsFunc(table.Edges(), func(edge cluster.Edge) bool { return !table.Keyless(edge.ID) }) {
		return
	}
	if cluster.KnowsKeyless(table) {
		settings := cluster.SettingEdgesKeys + "=off"
		if names := unheldDomains(table); len(names) > 0 {
			shared := strings.Trim(table.Setting(cluster.SettingEdgesDomains)+","+strings.Join(names, ","), ",")
			settings = cluster.SettingEdgesDomains + "=" + shared + " " + settings
		}
		e.warn("keys", "", "the edges have the apps' keys in memory, so whoever takes one over can act as any user",
			`run "quorate cluster set `+settings+`", restart the edges, and replace those keys; the storage nodes then run all sessions`)
	}
	if table.EdgesServe(wire.AppID(table.Setting(cluster.SettingOperator))) {
		e.warn("keys", "", "the edges serve the operator app, so they have its master key in memory",
			`keep your users in another app, run "quorate cluster set `+cluster.SettingEdgesOperator+`=off", and then replace that key`)
	}
}

// checkEdgeDomains looks for names that may lead to an edge which does not get their certificate.
func (e *examination) checkEdgeDomains(table *cluster.Table) {
	if table.Setting(cluster.SettingEdgesKeys) != "off" {
		return
	}
	for _, name := range unheldDomains(table) {
		e.warn("certificates", "", fmt.Sprintf("no edge gets the certificate of %s, and no storage node has that address", name),
			fmt.Sprintf(`if the name leads to edges, add it to the cluster setting %s, or to --domains of their join tokens`, cluster.SettingEdgesDomains))
	}
}

// unheldDomains returns the ACME names that belong to no storage node, and that no keyless edge would get.
func unheldDomains(table *cluster.Table) (names []string) {
	for _, d := range table.Domains() {
		ofStorage := slices.ContainsFunc(table.Nodes(), func(n cluster.Node) bool {
			own := table.Domain(n.Addresses.HTTP)
			return own != nil && own.Name == d.Name
		})
		if !ofStorage && !slices.ContainsFunc(table.Edges(), func(edge cluster.Edge) bool { return slices.Contains(table.EdgeDomains(&edge), d.Name) }) {
			names = append(names, d.Name)
		}
	}
	return names
}
