package check

import (
	"strings"

	"github.com/quorate/quorate/e2e/sim/history"
)

// cleanups checks A10 for the cleanup of a ban: once the ban is acknowledged, the cleanup finishes, and none of the
// user's messages is left.
func cleanups(x *index) {
	var sent []int
	for i := range x.h.Events {
		e := &x.h.Events[i]
		if e.Op == history.OpSpam {
			sent = append(sent, i)
		}
		if e.Op == history.OpCleanup && e.Outcome != history.OK {
			x.report("A10", []int{i}, "the cleanup of an acknowledged ban does not finish")
		}
		for _, send := range sent {
			if text := x.h.Events[send].Text; e.Op == history.OpSpamRead && strings.Contains(e.Text, text) {
				x.report("A10", []int{send, i}, "the cleanup has left the message %q", text)
			}
		}
	}
}
