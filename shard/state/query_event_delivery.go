package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Grown calls f with the conversations of an app in this shard, after one, that have
// entries of a time or later, and with an offset behind which those are, until it returns
// false. They come in the order of [Listings.EachDetail].
func (s *Listings) Grown(app wire.AppID, after wire.ConversationID, since int64, f func(id wire.ConversationID, behind wire.Offset) bool) error {
	return s.each(app, after, func(c reading) bool {
		behind := c.head.offset
		switch {
		case c.head.gone > 0 && c.head.gone >= since:
			behind--
		case c.live(c.v.Now()) == kernel.None:
			behind = c.behind(since)
		}
		return behind == c.head.offset || f(c.id(), behind)
	})
}

// behind returns an offset behind which all entries of a time or later are.
func (c reading) behind(since int64) wire.Offset {
	behind := c.head.offset
	if c.head.timestamp >= since {
		if m := loadMessage(c.v, c.scope, c.seqAtTime(since)); m != nil {
			behind = min(behind, m.Offset-1)
		}
	}
	if c.info.Updated >= since || c.info.Patched >= since {
		younger{v: c.v, scope: c.scope, table: tableEntry}.each(since-1, func(e *Entry) bool {
			behind = min(behind, e.Offset-1)
			return true
		})
	}
	return max(behind, c.lastCorrectedBefore(since))
}

// lastCorrectedBefore returns the offset of the last message that arrived before a time although
// its timestamp is not earlier, or 0. Without it, each catch-up would repeat all such messages.
func (c reading) lastCorrectedBefore(since int64) wire.Offset {
	for seq := c.head.seq; seq > c.head.floorSeq && c.head.timestamp >= since; seq-- {
		switch m := loadMessage(c.v, c.scope, seq); {
		case m == nil || m.Arrived() == m.Timestamp:
			return 0
		case m.Arrived() < since:
			return m.Offset
		}
	}
	return 0
}

// Ended returns the entry with which a conversation was destroyed, as far as its tombstone
// knows it; nil: it was not.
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
	return &Entry{Offset: h.offset, Seq: h.seq, Kind: EntryDestroyed, Stamp: h.gone, Expired: h.flags&headExpired != 0}, v.Close()
}
