package check

import (
	"testing"

	"github.com/quorate/quorate/e2e/sim/history"
)

func TestExports(t *testing.T) {
	for messages, want := range map[string]int{`[{"text":"a"},{"text":"unacknowledged"}]`: 0, `[]`: 1, `[{"text":"a"},{"text":"a"}]`: 1, `[{"text":"a"}`: 2} {
		x := newIndex(&history.History{Events: []history.Event{
			{Op: history.OpExport, Text: `[]`}, {Op: history.OpExportedSend, Text: "a"}, {Op: history.OpExport, Text: messages},
		}})
		if exports(x); len(x.found) != want {
			t.Errorf("%s: %v, want %d violations", messages, x.found, want)
		}
	}
}
