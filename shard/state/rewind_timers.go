package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// RepairTimer implements [kernel.Repairer]. If a clock has been ahead, the shard's time is set back (see
// rewind_rows.go), and RepairTimer is then called for each timer. It returns the timer's new due time, as do the other
// functions in this file.
//
// If a timer ends a period whose recorded start is in the future, that period is restarted at the current time. Due
// times that users have chosen are kept. The due times of retention and expiry timers are kept too.
func (s *subjects) RepairTimer(w kernel.Timer) int64 {
	t := &s.txn
	switch w.Kind {
	case timerListing, timerRemove, timerTopics, timerPeopleLog:
		return t.Stamp // fire now: the timer's handler determines what is really due
	case timerCounters:
		return repairCounters(t, w)
	case timerDisappear:
		return repairLifetime(t, w)
	case timerScheduled:
		if row := new(Scheduled); loadRow(t, w.Row, row) {
			return min(w.Due, row.due())
		}
	case timerStream:
		return repairStream(t, w)
	case timerInvite:
		return repairInvite(t, w)
	case timerCall:
		return repairCall(t, w)
	case timerRoom:
		return repairRoomGrace(t, w)
	default:
	}
	return w.Due
}

func repairLifetime(t *txn, w kernel.Timer) int64 {
	s, _, err := kernel.SplitKey(w.Row)
	if err != nil {
		return w.Due
	}
	c, m := t.conversation(s), loadMessage(t, s, wire.Seq(kernel.LastNumber(w.Row)))
	if c.live(t.Stamp) != kernel.None || m == nil || !m.Is(TraitDisappearing) {
		return w.Due
	}
	c.redate(t, m)
	return min(w.Due, m.Disappears())
}

func repairCounters(t *txn, w kernel.Timer) int64 {
	c := t.conversationAt(w.Row)
	if c.live(t.Stamp) != kernel.None {
		return w.Due
	}
	if row := loadCounters(t, c); row.Logged > t.Stamp {
		row.Logged = t.Stamp
		t.Put(c.scope.Key(nil, tableCounters), encodeRow(&row))
	}
	return min(w.Due, t.Stamp+counterLogMillis)
}

func repairStream(t *txn, w kernel.Timer) int64 {
	var s Stream
	if loadRow(t, w.Row, &s) && t.InFuture(s.Active) {
		s.Active = t.Stamp
		t.Put(w.Row, encodeRow(&s))
	}
	return min(w.Due, t.Stamp+streamIdleMillis)
}

func repairCall(t *txn, w kernel.Timer) int64 {
	var call Call
	if !loadRow(t, w.Row, &call) || !call.hasInviteeIn(CallRinging) || !t.InFuture(call.Started) {
		return w.Due
	}
	call.Started, call.Deadline = t.Stamp, t.Stamp+call.Deadline-call.Started
	t.Put(w.Row, encodeRow(&call))
	return call.Deadline
}

func repairRoomGrace(t *txn, w kernel.Timer) int64 {
	s, _, err := kernel.SplitKey(w.Row)
	if err != nil {
		return w.Due
	}
	room := loadRoom(t, s)
	if room == nil || !t.InFuture(room.Deadline-roomGraceMillis) {
		return w.Due
	}
	room.Deadline = t.Stamp + roomGraceMillis
	t.Put(w.Row, room.encode(nil))
	return room.Deadline
}
