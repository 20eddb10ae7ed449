package check

import (
	"strings"
	"testing"

	"github.com/quorate/quorate/e2e/sim/history"
)

func TestAnnouncements(t *testing.T) {
	// An event is OP:TEXT, and a question mark makes its outcome unknown.
	for events, want := range map[string]int{
		"announce:a announce:b? announce:c? announcement-found:a announcement-found:c": 0,
		"announce:a": 1,
		"announce:a? announcement-found:a announcement-found:a": 1,
		"announcement-wrong:count":                              1,
	} {
		h := &history.History{}
		for event := range strings.FieldsSeq(events + " announcements-read:") {
			event, unknown := strings.CutSuffix(event, "?")
			op, text, _ := strings.Cut(event, ":")
			h.Events = append(h.Events, history.Event{Op: history.Op(op), Text: text, Outcome: map[bool]history.Outcome{false: history.OK, true: history.Unknown}[unknown]})
		}
		x := newIndex(h)
		if announcements(x); len(x.found) != want {
			t.Errorf("%s: %v, want %d violations", events, x.found, want)
		}
	}
}
