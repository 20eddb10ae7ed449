package check

import "github.com/quorate/quorate/e2e/sim/history"

// logins checks A23: after an acknowledged kick, the device cannot sign in with its old token. Once the faults end, its
// client has stopped and receives no messages. A login that nobody tried to kick keeps working.
func logins(x *index) {
	tried, kicked := map[string]bool{}, map[string]int{}
	for i := range x.h.Events { // one goroutine drives each login, so its events are in order
		e := &x.h.Events[i]
		kick, ended := kicked[e.Client]
		switch {
		case e.Op == history.OpKick:
			if tried[e.Client] = true; e.Outcome == history.OK && !ended {
				kicked[e.Client] = i
			}
		case ended:
			afterKick(x, kick, i)
		case e.Op == history.OpLastWord && !tried[e.Client] && e.Outcome == history.Refused:
			x.report("A23", []int{i}, "%s gets no message, although nobody has kicked it (%s)", e.Client, e.Error)
		}
	}
}

// afterKick checks an event of a login whose kick was acknowledged.
func afterKick(x *index, kick, i int) {
	switch e := &x.h.Events[i]; {
	case e.Op == history.OpOldToken && e.Outcome == history.OK:
		x.report("A23", []int{kick, i}, "%s signs in with its old token after it was kicked", e.Client)
	case e.Op == history.OpRunning:
		x.report("A23", []int{kick, i}, "the client of %s still runs after it was kicked", e.Client)
	case e.Op == history.OpLastWord && e.Outcome == history.OK:
		x.report("A23", []int{kick, i}, "%s gets a message after it was kicked", e.Client)
	}
}
