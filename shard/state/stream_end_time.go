package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A streamed message is unread from its start, but it is complete only at its end. Its push notification
// and its recall window depend on the time of that end.

// loadStream returns the row of a streamed message. Its Ended is 0 if it is open, or ended below format level 18.
func (c *conversation) loadStream(r kernel.Reader, m *Message) (s Stream) {
	loadRow(r, streamKey(c.scope, m.Seq), &s)
	return s
}

// completedAt returns the time at which a message's recall window starts.
func (c *conversation) completedAt(t *txn, m *Message) int64 {
	switch {
	case !m.Is(TraitStreamed) || !t.AtLevel(notificationsLevel):
		return m.Arrived()
	case m.Streaming():
		return t.Stamp
	default:
		return max(m.Arrived(), c.loadStream(t, m).Ended)
	}
}

// maxStreamScan is the most stream rows that one move of a read cursor scans.
const maxStreamScan = 32

// pastStreamEnds returns the time to store for a read cursor that last moved at movedAt and is confirmed at now. That
// is normally movedAt. If a stream that the cursor covers has ended in between, it is a time after that end, because
// the user has now seen the complete message.
func (c *conversation) pastStreamEnds(t *txn, read wire.Seq, movedAt, now int64) int64 {
	if c.info.Patched < movedAt || !t.AtLevel(notificationsLevel) { // the end of a stream is an edit
		return movedAt
	}
	first, scanned, result := streamKey(c.scope, 0), 0, movedAt
	t.ScanBack(first, streamKey(c.scope, read+1), func(key, value []byte) bool {
		var s Stream
		if len(key) == len(first) && readRow(t, value, &s) && s.Ended != 0 && movedAt <= s.Ended && s.Ended <= now {
			result = max(result, now, s.Ended+1)
		}
		scanned++
		return scanned < maxStreamScan
	})
	return result
}
