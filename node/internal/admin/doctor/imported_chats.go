package doctor

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/internal/leancloud/importedchats"
	"github.com/quorate/quorate/node/internal/router/peer"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/transport/mux"
)

// importFindings reports, for each app, how many imported conversations are open for strangers to join. The search
// might time out before it finds any such conversation. In that case [openFindings] still warns about the setting
// conversation.join.
func (d *Doctor) importFindings(ctx context.Context, apps []cluster.App) (found []adminapi.Finding) {
	ctx, cancel := context.WithTimeout(ctx, peer.StatusTimeout/2)
	defer cancel()
	for i := 0; i < len(apps) && ctx.Err() == nil; i++ {
		usingAppSetting, open, qualifier := 0, 0, ""
		for cursor := new(importedchats.Request); cursor != nil; {
			page, err := importedchats.Read(ctx, d.Shards, apps[i].ID, *cursor)
			if err != nil {
				qualifier = "at least "
				break
			}
			usingAppSetting, open, cursor = usingAppSetting+page.Following, open+len(page.Open), page.Next
		}
		add := func(level string, n int, why, advice string) {
			text := fmt.Sprintf("in app %s, strangers can join and read %s%d of the imported conversations, because of %s", apps[i].ID, qualifier, n, why)
			found = append(found, adminapi.Finding{Level: level, Check: "apps", Text: text, Advice: advice})
		}
		if usingAppSetting > 0 && !appsettings.ByInvitation(apps[i].Settings) {
			add(adminapi.FindingWarning, usingAppSetting, "conversation.join", `run "quorate app harden" for that app`)
		}
		if open > 0 {
			add(adminapi.FindingOK, open, "their own policy", `"quorate app harden --dry-run --list-imported" names them, and set_policy closes one`)
		}
	}
	return found
}

// checkImportedJoins warns about each node or edge that ignores conversation.join=invited for imported conversations.
// This check cannot be part of [Doctor.importFindings], which relies on the nodes to count those conversations. A node
// that ignores the setting is also too old to count them.
func (e *examination) checkImportedJoins(apps []cluster.App) {
	if !slices.ContainsFunc(apps, func(app cluster.App) bool { return appsettings.ByInvitation(app.Settings) }) {
		return
	}
	for i, node := range e.nodes() {
		if v := e.vitals[i]; v != nil && !v.ClosesImported {
			e.warn("versions", node.ID, "its version lets strangers join imported conversations despite conversation.join=invited", "upgrade it to 0.6.0 or later")
		}
	}
}

// ImportedJoinSupport checks whether all nodes and edges apply the setting conversation.join to imported conversations.
// It has to query each node and edge, because the cluster's format level does not show whether they apply the setting.
func ImportedJoinSupport(ctx context.Context, peers *mux.Mux, table *cluster.Table) importedchats.Support {
	ctx, cancel := context.WithTimeout(ctx, peer.StatusTimeout)
	defer cancel()
	nodes := peer.MembersAndEdges(table)
	vitals := make([]*Vitals, len(nodes))
	_ = tasks.All(nodes, func(i int, node cluster.Node) (err error) { // a failure leaves nil
		vitals[i], err = peer.CallStream[*Vitals](ctx, peers, node.ID, route.MethodVitals, false)
		return err
	})
	return supportOf(vitals)
}

func supportOf(vitals []*Vitals) (s importedchats.Support) {
	for _, v := range vitals {
		if v == nil {
			s.Unreachable++
		} else if !v.ClosesImported {
			s.Outdated++
		}
	}
	return s
}
