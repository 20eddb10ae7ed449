package cluster

import (
	"slices"
	"testing"

	"github.com/quorate/quorate/wire"
)

func TestMarkErased(t *testing.T) {
	table, _ := new(Table).apply(1, sampleCommands()[0])
	id, all := table.Apps()[0].ID, []wire.Slot{0, 16, 500, wire.Slots - 1}
	contained := func(table *Table) []wire.Slot {
		app, _ := table.App(id)
		return slices.DeleteFunc(slices.Clone(all), func(s wire.Slot) bool { return !app.Erased.MayContain(s) })
	}
	for i, step := range []struct {
		what    string
		command Command
		refusal Refusal
		want    []wire.Slot
	}{
		{"a scan without a filter", MarkErased{App: id, Completes: 2}, RefusedConflict, all},
		{"an erasure before the scan", MarkErased{App: id, Slots: all[:1]}, "", all},
		{"the scan", MarkErased{App: id, Slots: all[3:], Completes: 3}, "", []wire.Slot{0, wire.Slots - 1}},
		{"a later erasure", MarkErased{App: id, Slots: all[2:3]}, "", []wire.Slot{0, 500, wire.Slots - 1}},
		{"a restore begins", CloseApp{App: id}, "", all},
		{"and is given up", ReleaseApp{App: id, Index: 6}, "", all},
		{"a new filter", MarkErased{App: id}, "", all},
		{"a scan from before the restore", MarkErased{App: id, Completes: 3}, RefusedConflict, all},
		{"a new scan", MarkErased{App: id, Completes: 8}, "", nil},
		{"an app that brings a filter", PutApp{App{ID: id, Key: "k", MasterKey: "m", Erased: &ErasedUsers{Complete: true}}}, "", all},
	} {
		older, before := table, contained(table)
		var res Result
		table, res = table.apply(uint64(i+2), step.command)
		if got := contained(table); res.Refusal != step.refusal || !slices.Equal(got, step.want) {
			t.Errorf("%s: %v, and the filter may contain %v, want %v", step.what, res.Err(), got, step.want)
		}
		if !slices.Equal(contained(older), before) {
			t.Errorf("%s changed the previous table", step.what)
		}
	}
}
