package check

import (
	"github.com/quorate/quorate/e2e/sim/history"
)

// timed checks A30: a scheduled message is sent once and not early, unless it is cancelled or still
// pending. Messages disappear and polls close when they are due, and a poll counts the last vote once.
func timed(x *index) {
	seen := map[history.Op]map[string][]int{history.OpSchedule: {}, history.OpUnschedule: {}, history.OpStillScheduled: {}, history.OpInHistory: {}}
	for i := range x.h.Events {
		switch e := &x.h.Events[i]; {
		case seen[e.Op] != nil:
			seen[e.Op][e.Text] = append(seen[e.Op][e.Text], i)
		case e.Op == history.OpOffSchedule:
			x.report("A30", []int{i}, "%q was sent early, or has not disappeared or closed in time", e.Text)
		case e.Op == history.OpTimedRead && e.Outcome != history.OK:
			x.report("A30", []int{i}, "the scheduled messages cannot be read at the end (%s)", e.Error)
			return
		case e.Op == history.OpTimedRead:
			scheduledOnce(x, seen)
			countedOnce(x)
		}
	}
}

func scheduledOnce(x *index, seen map[history.Op]map[string][]int) {
	for i := range x.h.Events {
		e := &x.h.Events[i]
		if e.Op != history.OpSchedule {
			continue
		}
		cancel := history.Refused
		for _, at := range seen[history.OpUnschedule][e.Text] {
			cancel = x.h.Events[at].Outcome
		}
		// A message that is sent between the two final reads appears in both, so take the maximum and not the sum.
		switch copies := max(len(seen[history.OpStillScheduled][e.Text]), len(seen[history.OpInHistory][e.Text])); {
		case copies > 1:
			x.report("A30", []int{i}, "the scheduled message %s is there %d times", e.Text, copies)
		case copies == 1 && cancel == history.OK:
			x.report("A30", []int{i}, "the scheduled message %s is there although it was cancelled", e.Text)
		case copies == 0 && e.Outcome == history.OK && cancel == history.Refused:
			x.report("A30", []int{i}, "the scheduled message %s is neither sent nor pending", e.Text)
		}
	}
}

// countedOnce checks that the poll counts only the user's last vote. Any unacknowledged vote may be the last, because
// it can arrive after later ones.
func countedOnce(x *index) {
	last, own, unsure := "[]", "", map[string]bool{}
	for i := range x.h.Events {
		switch e := &x.h.Events[i]; {
		case e.Op == history.OpVote && e.Outcome == history.OK:
			last = e.Text
		case e.Op == history.OpVote:
			unsure[e.Text] = true
		case e.Op == history.OpOwnVote:
			own = e.Text
		case e.Op == history.OpCounted && (e.Text != own || own != last && !unsure[own]):
			x.report("A30", []int{i}, "the poll counts %s and shows the vote %s, after the vote %s", e.Text, own, last)
		}
	}
}
