package check

import (
	"github.com/quorate/quorate/e2e/sim/history"
)

// liveRoom checks A31: each like is counted once, and only one writer replaces each version of an attribute. Replaying
// the log must produce the same attributes as a read.
func liveRoom(x *index) {
	var writes, reads []int
	winners := map[uint64]int{}
	for i := range x.h.Events {
		switch e := &x.h.Events[i]; {
		case e.Op == history.OpLike:
			writes = append(writes, i)
		case e.Room == nil || e.Outcome != history.OK:
		case e.Op == history.OpTakeSeat:
			if other, taken := winners[e.Room.Replaces]; taken {
				x.report("A31", []int{other, i}, "two writers have replaced version %d of the seat", e.Room.Replaces)
			}
			writes, winners[e.Room.Replaces] = append(writes, i), i
		case e.Op == history.OpReadRoom:
			reads = append(reads, i)
		case e.Op == history.OpRoomLog && e.Room.Followed != e.Room.Version:
			x.report("A31", []int{i}, "the log leads to version %d of the seat, and a read has %d", e.Room.Followed, e.Room.Version)
		}
	}
	for _, r := range reads {
		for _, w := range writes {
			if why := roomReadContradicts(&x.h.Events[r], &x.h.Events[w]); why != "" {
				x.report("A31", []int{w, r}, "%s", why)
			}
		}
	}
}

// roomReadContradicts describes why a read is inconsistent with a write. It returns "" if they are consistent.
func roomReadContradicts(read, write *history.Event) string {
	done := write.Outcome == history.OK && write.Until < read.At
	if write.Op == history.OpTakeSeat {
		if done && read.Room.Version < write.Room.Version {
			return "an acknowledged attribute is lost"
		}
		return ""
	}
	switch n := read.Room.Counted(write.Room.Like); {
	case n > 1:
		return "a like is counted more than once"
	case n == 0 && done:
		return "an acknowledged like is lost"
	case n == 1 && read.Until < write.At:
		return "a like is counted before it was sent"
	default:
		return ""
	}
}
