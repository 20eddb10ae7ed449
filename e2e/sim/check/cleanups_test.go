package check

import (
	"testing"

	"github.com/quorate/quorate/e2e/sim/history"
)

func TestCleanups(t *testing.T) {
	for _, c := range []struct {
		outcome history.Outcome
		page    string
		want    int
	}{{history.OK, `[{"recalled":true}]`, 0}, {history.OK, `[{"text":"buy"}]`, 1}, {history.Unknown, `[]`, 1}} {
		x := newIndex(&history.History{Events: []history.Event{
			{Op: history.OpSpam, Text: "buy"}, {Op: history.OpCleanup, Outcome: c.outcome}, {Op: history.OpSpamRead, Text: c.page},
		}})
		if cleanups(x); len(x.found) != c.want {
			t.Errorf("%+v: %v", c, x.found)
		}
	}
}
