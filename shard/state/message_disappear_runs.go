package state

import (
	"math"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A disappearing message is deleted when its lifetime ends, and must then be subtracted from unread counts. For
// recalled messages, that subtraction uses one row for each message. But all messages of a conversation might
// disappear. With one row for each of them, the time to compute a long-absent member's unread count would grow without
// bound.
//
// Therefore one row stores a run: a range of adjacent messages that have disappeared. Consecutive messages with the
// same lifetime form a single run.

func disappearedKey(s kernel.Scope, upto wire.Seq) []byte {
	return s.Number(nil, tableDisappeared, uint64(upto))
}

// disappearedRuns returns up to limit runs that end at or after the message seq.
func disappearedRuns(r kernel.Reader, s kernel.Scope, seq wire.Seq, limit int) (all []SeqRange) {
	var k keyBuffer
	scanFrom(r, s.Key(k[:0], tableDisappeared), uint64(seq), func(_, value []byte) bool {
		var one SeqRange
		if !readRow(r, value, &one) {
			return false
		}
		all = append(all, one)
		return len(all) < limit
	})
	return all
}

// addToRun adds a deleted message to a run, and deletes the message's own row in tableRecalled.
func (c *conversation) addToRun(t *txn, seq wire.Seq) {
	t.Delete(c.scope.Number(nil, tableRecalled, uint64(seq)))
	merged := SeqRange{seq, seq}
	for _, near := range disappearedRuns(t, c.scope, seq-1, 2) {
		if near.From <= seq+1 {
			merged = SeqRange{min(merged.From, near.From), max(merged.Upto, near.Upto)}
			t.Delete(disappearedKey(c.scope, near.Upto))
		}
	}
	t.Put(disappearedKey(c.scope, merged.Upto), encodeRow(&merged))
}

// countDisappeared returns how many messages after the sequence number p had counted as unread for a user, and have
// disappeared. p must be at least c.head.floorSeq, the last message that retention has deleted.
func countDisappeared(r kernel.Reader, c *conversation, user wire.UserID, p wire.Seq) (n int64) {
	counted := func(upto wire.Seq) int64 {
		if m := loadMessage(r, c.scope, upto); m != nil {
			return int64(m.Count)
		}
		return int64(c.head.floorCount)
	}
	for _, one := range disappearedRuns(r, c.scope, p+1, math.MaxInt) {
		after := max(one.From-1, p)
		n += counted(one.Upto) - counted(after) + c.exceptionsBetween(r, user, after, one.Upto)
	}
	return n
}

// skipDisappeared moves the start of the next page past a run, so that a reader does not have to page through the run's
// messages.
func (c conversationView) skipDisappeared(page *HistoryPage, oldestFirst bool, within SeqRange) {
	if !page.More {
		return
	}
	next := disappearedRuns(c.v, c.scope, page.Next, 1)
	if len(next) == 0 || next[0].From > page.Next {
		return
	}
	if page.Next = next[0].From - 1; oldestFirst {
		page.Next = next[0].Upto + 1
	}
	if page.Next < within.From || page.Next > within.Upto {
		page.More, page.Next = false, 0
	}
}
