package doctor

import (
	"testing"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
)

func TestOldEdgeLeavesImportedConversationsOpen(t *testing.T) {
	e := examination{
		status: adminapi.Status{Nodes: []adminapi.ProcessStatus{{ID: "new"}, {ID: "down"}}, Edges: []adminapi.ProcessStatus{{ID: "old"}}},
		vitals: []*Vitals{{ClosesImported: true}, nil, {Version: "0.5.0"}},
	}
	e.checkImportedJoins([]cluster.App{{}})
	e.checkImportedJoins([]cluster.App{{Settings: map[string]string{"conversation.join": "invited"}}})
	if len(e.found) != 1 || e.found[0].Node != "old" {
		t.Errorf("want one finding about the edge: %+v", e.found)
	}
	if s := supportOf(e.vitals); s.Outdated != 1 || s.Unreachable != 1 {
		t.Errorf("want one of each: %+v", s)
	}
}
