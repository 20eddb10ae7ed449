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

// importFindings counts the imported conversations that strangers can join. If it runs out of time
// before it finds one, [openFindings] still warns about the setting.
func (d *Doctor) importFindings(ctx context.Context, apps []cluster.App) (found []adminapi.Finding) {
	ctx, cancel := context.WithTimeout(ctx, peer.StatusTimeout/2)
	defer cancel()
	for i := 0; i < len(apps) && ctx.Err() == nil; i++ {
		following, open, bound := 0, 0, ""
		for at := new(importedchats.Request); at != nil; {
			page, err := importedchats.Read(ctx, d.Shards, apps[i].ID, *at)
			if err != nil {
				bound = "at least "
				break
			}
			following, open, at = following+page.Following, open+len(page.Open), page.Next
		}
		add := func(level string, n int, why, advice string) {
			text := fmt.Sprintf("in app %s, strangers can join and read %s%d of the imported conversations, because of %s", apps[i].ID, bound, n, why)
			found = append(found, adminapi.Finding{Level: level, Check: "apps", Text: text, Advice: advice})
		}
		if following > 0 && !appsettings.ByInvitation(apps[i].Settings) {
			add(adminapi.FindingWarning, following, "conversation.join", `run "quorate app harden" for that app`)
		}
		if open > 0 {
			add(adminapi.FindingOK, open, "their own policy", `"quorate app harden --dry-run --list-imported" names them, and set_policy closes one`)
		}
	}
	return found
}

// checkImportedJoins names the nodes and edges that ignore conversation.join=invited. It does not depend on
// [Doctor.importFindings], because such nodes cannot count imported conversations.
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

// ImportedJoinSupport queries all nodes and edges for whether they apply conversation.join to imported conversations.
// The format level does not indicate this.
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
