package check

import (
	"github.com/quorate/quorate/e2e/sim/history"
)

// sharing checks A28: files, search results and forwards stay consistent with their messages.
func sharing(x *index) {
	for i := range x.h.Events {
		switch e := &x.h.Events[i]; {
		case e.Op != history.OpShare:
		case e.Outcome == history.Refused:
			x.report("A28", []int{i}, "%q fails though all faults are over: %s", e.Text, e.Error)
		case e.Outcome == history.OK && e.Step.Got != e.Step.Want:
			x.report("A28", []int{i}, "%q gives %q, want %q", e.Text, e.Step.Got, e.Step.Want)
		}
	}
}
