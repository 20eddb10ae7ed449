package check

import "github.com/quorate/quorate/e2e/sim/history"

// strong checks A5 for reads of the log: a strong read is never stale. It must reflect everything that any client
// observed before it began, on any node, in an acknowledgement, a push or a read.
func strong(x *index) {
	for _, t := range x.order {
		seen := &highWater{}
		for _, i := range t.events {
			e := &x.h.Events[i]
			if e.Outcome == history.Unknown || e.Outcome == history.Refused {
				continue
			}
			seq, offset, isRead := highestSeen(e)
			before := seen.before(e.At)
			if isRead && (e.Strong || e.Op == history.OpUnread) && (seq < before.seq && seq > 0 || offset < before.offset && offset > 0) {
				x.report("A5", validEvents(before.event, i), "%s was seen up to message %d and entry %d, and a strong read that began later says that it ends at %d and %d",
					t.id, before.seq, before.offset, seq, offset)
			}
			seen.note(i, e.Until, seq, offset)
		}
	}
}
