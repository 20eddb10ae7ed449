package cluster

import (
	"bytes"
	"testing"

	"github.com/quorate/quorate/wire"
)

func TestEdgeLifecycle(t *testing.T) {
	join := func(hash string, id wire.NodeID, store string) Join {
		return Join{Hash: hash, Store: store, Node: Node{ID: id, Addresses: Addresses{HTTP: "edge.example:7400"}, FormatMax: FormatLevel}}
	}
	lost, old := join("a", "n1", "01"), join("a", "", "01")
	lost.Lost, old.Node.FormatMax = true, FormatLevel-1
	table := testTable(t, 3)
	for i, step := range []struct {
		command Command
		want    Refusal
	}{
		{Invite{Ticket: Ticket{Hash: "a", Edge: true}}, ""},
		{Invite{Ticket: Ticket{Hash: "b", Edge: true}}, ""},
		{Invite{Ticket: Ticket{Hash: "storage"}}, ""},
		{lost, RefusedInvalid}, // it would get the CA's key
		{old, RefusedInvalid},
		{join("a", "n1", "01"), RefusedInvalid},
		{join("a", "", "01"), ""},
		{join("a", "", "01"), ""}, // the response was lost
		{join("a", "", "02"), RefusedConflict},
		{join("storage", "e1", "02"), RefusedInvalid},
		{AnnounceEdge{Node: "n1", FormatMax: FormatLevel}, RefusedNotFound},
		{AnnounceEdge{Node: "e1", FormatMax: 1}, RefusedInvalid}, // it would turn features off for all
		{AnnounceEdge{Node: "e1", FormatMax: FormatLevel}, ""},
		{join("a", "", "01"), RefusedConflict},
		{SetPlacement{Shard: 1, Placement: Placement{Version: 2, Voters: []wire.NodeID{"e1"}}}, RefusedInvalid},
		{SetEdgeState{Node: "e1", To: NodeLost}, RefusedInvalid},
		{SetEdgeState{Node: "e1", To: NodeRemoved}, ""},
		{SetEdgeState{Node: "e1", To: NodeJoined}, RefusedConflict},
		{join("a", "", "01"), RefusedConflict},
		{join("b", "e1", "02"), RefusedInvalid}, // the old certificate would work again
		{join("b", "", "02"), ""},
	} {
		var got Result
		if table, got = table.apply(table.Index()+1, step.command); got.Refusal != step.want {
			t.Fatalf("step %d, %+v: %+v, want %q", i, step.command, got, step.want)
		}
	}
	if e, _ := table.Edge("e2"); e.Host != "edge.example" || len(table.Edges()) != 1 || len(table.Nodes()) != 3 || table.rec.WantShards != 0 {
		t.Errorf("the record is %+v", table.rec)
	}
}

func TestMirrorHasNoClusterSecretsAndNeverGoesBack(t *testing.T) {
	mirror, table := NewMirror(), testTable(t, 3)
	operator := table.Apps()[0].ID
	var views [][]byte
	for _, c := range []Command{
		setting("gossip.key", "hidden"), Invite{Ticket: Ticket{Hash: "hidden"}}, setting(SettingOperator, string(operator)), setting(SettingEdgesOperator, "off"),
	} {
		table, _ = table.apply(table.Index()+1, c)
		view, err := table.EncodeForEdge()
		if err != nil || bytes.Contains(view, []byte("hidden")) {
			t.Fatalf("%s, %v", view, err)
		}
		views = append(views, view)
	}
	for i, view := range [][]byte{views[2], views[3], views[0]} {
		err := mirror.Install(view)
		if _, known := mirror.Table().App(operator); err != nil || known != (i == 0) {
			t.Errorf("install %d: the operator app is known: %t, %v", i, known, err)
		}
	}
}
