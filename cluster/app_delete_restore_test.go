package cluster

import (
	"testing"
)

func TestDeleteAndRestoreApp(t *testing.T) {
	app := App{ID: "shop", Key: "k", MasterKey: "m"}
	begin := PutSetting{Key: RestoreSetting(app.ID), Value: "backup 1"}
	table, _ := new(Table).apply(1, sampleCommands()[0])
	for i, step := range []struct {
		command Command
		refusal Refusal
		open    bool
	}{
		{DeleteApp{app.ID}, RefusedNotFound, false},
		{PutApp{app}, "", true},
		{CloseApp{app.ID}, "", false}, // index 4
		{PutApp{app}, RefusedConflict, false},
		{ReleaseApp{app.ID, 4}, "", true},
		{CloseApp{app.ID}, "", false}, // index 7
		{RestoreApp{app}, RefusedConflict, false},
		{begin, "", false},
		{ReleaseApp{app.ID, 7}, RefusedConflict, false},
		{RestoreApp{App{ID: app.ID}}, RefusedInvalid, false},
		{RestoreApp{app}, "", true},
		{DeleteApp{app.ID}, "", false}, // index 13
		{DeleteApp{app.ID}, "", false},
		{CloseApp{app.ID}, RefusedNotFound, false},
		{PutSetting{SettingOperator, "shop"}, RefusedConflict, false},
		{begin, "", false},
		{RestoreApp{app}, RefusedConflict, false},
		{ReleaseApp{app.ID, 7}, "", false},
		{PutApp{app}, RefusedConflict, false},
		{ReleaseApp{app.ID, 13}, "", false},
		{RestoreApp{app}, RefusedConflict, false},
		{PutApp{app}, "", true},
		{PutSetting{SettingOperator, "shop"}, "", true},
		{DeleteApp{app.ID}, RefusedConflict, true},
	} {
		var result Result
		table, result = table.apply(uint64(i+2), step.command)
		if _, open := table.App(app.ID); result.Refusal != step.refusal || open != step.open {
			t.Fatalf("%T: %+v and open %t, want %q and %t", step.command, result, open, step.refusal, step.open)
		}
	}
}
