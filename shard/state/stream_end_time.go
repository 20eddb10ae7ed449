package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A streamed message is one whose text is appended in pieces. It counts as unread from the start of its stream, but it
// is complete only when the stream ends. The end time decides whether the message is pushed, and until when its sender
// can recall it.

// loadStream returns the progress row of a streamed message. The field Ended is 0 if the stream is open, or if it ended
// below format level 18.
func (c *conversation) loadStream(r kernel.Reader, m *Message) (s Stream) {
	loadRow(r, streamKey(c.scope, m.Seq), &s)
	return s
}

// completedAt returns when a message became complete. The period in which its sender can recall it starts then.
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

// readTimeAfterStreamEnds returns the time to store with a read cursor, when the user marks messages as read at the
// time now. The cursor is at the message readSeq, and last moved at movedAt. The result is normally movedAt. But the
// stream of a message at or before readSeq might have ended between movedAt and now. In that case the result is a time
// after the stream's end, because the user has now seen the complete message.
func (c *conversation) readTimeAfterStreamEnds(t *txn, readSeq wire.Seq, movedAt, now int64) int64 {
	if c.info.Patched < movedAt || !t.AtLevel(notificationsLevel) { // the end of a stream is an edit, so it advances Info.Patched
		return movedAt
	}
	first, scanned, result := streamKey(c.scope, 0), 0, movedAt
	t.ScanBack(first, streamKey(c.scope, readSeq+1), func(key, value []byte) bool {
		var s Stream
		if len(key) == len(first) && readRow(t, value, &s) && s.Ended != 0 && movedAt <= s.Ended && s.Ended <= now {
			result = max(result, now, s.Ended+1)
		}
		scanned++
		return scanned < maxStreamScan
	})
	return result
}
