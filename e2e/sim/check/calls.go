package check

import (
	"slices"

	"github.com/quorate/quorate/e2e/sim/history"
)

// calls checks A29: an acknowledged call is not lost, and at most one attempt to accept, reject or cancel it succeeds.
// The call leaves one record, which matches that attempt.
func calls(x *index) {
	var names []string
	events, read := map[string][]int{}, false
	for i := range x.h.Events {
		switch e := &x.h.Events[i]; e.Op {
		case history.OpCallStart, history.OpCallAnswer, history.OpCallListed, history.OpCallRecord:
			if events[e.Client] == nil {
				names = append(names, e.Client)
			}
			events[e.Client] = append(events[e.Client], i)
		case history.OpCallsRead:
			if read = e.Outcome == history.OK; !read {
				x.report("A29", []int{i}, "calls do not work although all faults are over: %s", e.Error)
			}
		default:
		}
	}
	for _, name := range names {
		if problem := callProblem(x.h, events[name]); read && problem != "" {
			x.report("A29", events[name], "%s %s", name, problem)
		}
	}
}

// callProblem describes what is wrong with the events of one call. It returns "" if they are consistent.
func callProblem(h *history.History, events []int) string {
	texts := func(op history.Op, outcome history.Outcome) (all []string) {
		for _, i := range events {
			if e := &h.Events[i]; e.Op == op && e.Outcome == outcome {
				all = append(all, e.Text)
			}
		}
		return all
	}
	switch won, records := texts(history.OpCallAnswer, history.OK), texts(history.OpCallRecord, ""); {
	case len(won) > 1, len(records) > 1:
		return "has ended more than once"
	case len(won) == 1 && !slices.Equal(won, records):
		return "has no record of its acknowledged answer"
	case len(records) == 0 && len(texts(history.OpCallStart, history.OK)) > len(texts(history.OpCallListed, "")):
		return "is acknowledged, but neither rings nor has a record"
	case len(records) > len(won) && !slices.Contains(append(texts(history.OpCallAnswer, history.Unknown), "timed_out"), records[0]):
		return "has an answer that was refused, or never sent"
	default:
		return ""
	}
}
