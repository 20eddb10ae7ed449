package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Grown finds the conversations whose logs have grown, so that event delivery (webhooks) can catch up. It looks at an
// app's conversations in this shard, and selects those with log entries that are stamped sinceMillis or later. It calls
// f with each selected conversation and the offset after which those entries begin, until f returns false. The order
// and the meaning of afterID are as in [Listings.EachDetail].
func (s *Listings) Grown(app wire.AppID, afterID wire.ConversationID, sinceMillis int64, f func(id wire.ConversationID, start wire.Offset) bool) error {
	return s.each(app, afterID, func(c conversationView) bool {
		start := c.head.offset
		switch {
		case c.head.gone > 0 && c.head.gone >= sinceMillis:
			start--
		case c.live(c.v.Now()) == kernel.None:
			start = c.catchUpOffset(sinceMillis)
		}
		return start == c.head.offset || f(c.id(), start)
	})
}

// catchUpOffset returns an offset that precedes all entries stamped sinceMillis or later.
func (c conversationView) catchUpOffset(sinceMillis int64) wire.Offset {
	start := c.head.offset
	if c.head.timestamp >= sinceMillis {
		if m := loadMessage(c.v, c.scope, c.seqAtTime(sinceMillis)); m != nil {
			start = min(start, m.Offset-1)
		}
	}
	if c.info.Updated >= sinceMillis || c.info.Patched >= sinceMillis {
		entryScanner{v: c.v, scope: c.scope, table: tableEntry}.each(sinceMillis-1, func(e *Entry) bool {
			start = min(start, e.Offset-1)
			return true
		})
	}
	return max(start, c.lastCorrectedBefore(sinceMillis))
}

// lastCorrectedBefore handles messages whose timestamps are in the future because a clock was ahead. It returns the
// offset of the last such message that really arrived before sinceMillis, or 0. A catch-up starts no earlier than that
// offset. Otherwise the future timestamps would make these messages look new, and each catch-up would deliver them
// again.
func (c conversationView) lastCorrectedBefore(sinceMillis int64) wire.Offset {
	for seq := c.head.seq; seq > c.head.floorSeq && c.head.timestamp >= sinceMillis; seq-- {
		switch m := loadMessage(c.v, c.scope, seq); {
		case m == nil || m.Arrived() == m.Timestamp:
			return 0
		case m.Arrived() < sinceMillis:
			return m.Offset
		}
	}
	return 0
}

// Ended rebuilds a conversation's [EntryDestroyed] from its tombstone. It returns nil if the conversation was not
// destroyed.
func (s *Listings) Ended(app wire.AppID, id wire.ConversationID) (*Entry, error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	c := loadConversation(v, conversationScope(app, id))
	if c == nil || c.head.flags&headGone == 0 {
		return nil, v.Close()
	}
	h := &c.head
	return &Entry{Offset: h.offset, Seq: h.seq, Kind: EntryDestroyed, Stamp: h.gone, Expired: h.flags&headExpired != 0, imported: h.imported.Retracted}, v.Close()
}
