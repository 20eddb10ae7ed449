package check

import (
	"github.com/quorate/quorate/e2e/sim/history"
)

// announcements checks A36: an acknowledged announcement is stored exactly once, and its unread counts and reader count
// are correct.
func announcements(x *index) {
	sent, copies := []int{}, map[string]int{}
	for i := range x.h.Events {
		switch e := &x.h.Events[i]; {
		case e.Op == history.OpAnnounce:
			sent = append(sent, i)
		case e.Op == history.OpAnnouncementFound:
			copies[e.Text]++
		case e.Op == history.OpAnnouncementWrong:
			x.report("A36", []int{i}, "%s", e.Text)
		case e.Op == history.OpAnnouncementsRead && e.Outcome != history.OK:
			x.report("A36", []int{i}, "the announcements cannot be read at the end (%s)", e.Error)
		case e.Op == history.OpAnnouncementsRead:
			announcedOnce(x, sent, copies)
		}
	}
}

func announcedOnce(x *index, sent []int, copies map[string]int) {
	for _, i := range sent {
		if e := &x.h.Events[i]; copies[e.Text] > 1 || copies[e.Text] == 0 && e.Outcome == history.OK {
			x.report("A36", []int{i}, "the announcement %s is there %d times", e.Text, copies[e.Text])
		}
	}
}
