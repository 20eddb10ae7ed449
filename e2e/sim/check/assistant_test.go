package check

import (
	"testing"

	"github.com/quorate/quorate/e2e/sim/history"
)

func TestAssistant(t *testing.T) {
	for answers, want := range map[string]int{"a": 0, "b a": 0, "b": 1, "a a": 1, "a half": 1} {
		if got := All(&history.History{Events: []history.Event{
			{Op: history.OpBotAsk, Text: "a", Outcome: history.OK},
			{Op: history.OpBotAsk, Text: "b", Outcome: history.Unknown},
			{Op: history.OpBotAnswers, Text: answers, Outcome: history.OK},
		}}); len(got) != want {
			t.Errorf("%q: violations %v", answers, got)
		}
	}
}
