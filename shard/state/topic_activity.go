package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A community's log references the ranges of its topics' logs that have new messages, in [EntryTopicActivity] entries.
// So one offset of the community is a position in all of its topics, and a message stream needs no row, subscription or
// cursor component per topic. With a position for each topic, two communities would not fit into a cursor, and each
// member's slot would have to track every topic.
//
// A small community logs each message at once. A larger one records in the topic's row where the unlogged messages
// begin, and logs them once a second.
const (
	topicRangeLevel = 22
	// topicRangeEntries is the most entries in one range. A message stream cannot stop inside a range, so that many
	// streamed messages must fit into a frame.
	topicRangeEntries = 4
	// maxSweptRanges is how many ranges one timer logs. The next one logs the rest.
	maxSweptRanges = 4096
)

// topicRange returns the part of a topic's log that an [EntryTopicActivity] names, if it names one.
func (e *Entry) topicRange() (r LogRange, ok bool) {
	ok = len(e.Changed) > 0 && decodeRow(e.Changed, &r) == nil
	return r, ok
}

// completedMessage records in the community that a topic's message became complete at an offset. It does nothing
// outside of topics.
func (c listing) completedMessage(offset wire.Offset) {
	t := c.t
	if c.head.flags&headListed != 0 || !c.isTopic() || !t.AtLevel(topicRangeLevel) {
		return
	}
	switch community := (listing{t.conversation(memberScope(c.scope)), t}); {
	case community.live(t.Stamp) != kernel.None:
	case community.head.nested&headTopicsChanged != 0: // even if the community has become small, to keep the ranges in order
		var row topicRow
		if key := community.topicKey(c.id()); loadRow(t, key, &row) && row.Unlogged == 0 {
			row.Unlogged = offset
			t.Put(key, encodeRow(&row))
		}
	case community.head.isSmall():
		community.logTopicRange(LogRange{c.id(), offset - 1, offset})
	}
}

func (c listing) logTopicRange(r LogRange) {
	c.appendAs(c.t, "", &Entry{Kind: EntryTopicActivity, Stamp: max(c.t.Stamp, c.info.Patched, c.info.Updated), Changed: encodeRow(&r)})
}

// logTopicRanges logs the unlogged ranges of all of a community's topics.
func (c listing) logTopicRanges() {
	t, left := c.t, maxSweptRanges
	for _, row := range c.topicRows(t) {
		if row.Unlogged == 0 {
			continue
		}
		topic := c.topic(t, row.ID)
		if topic == nil {
			continue
		}
		h, after := &topic.head, row.Unlogged-1
		for ; after < h.offset && left > 0; left-- {
			upto := min(h.gaps.advance(h.gaps.skipLost(after), topicRangeEntries), h.offset)
			c.logTopicRange(LogRange{row.ID, after, upto})
			after = upto
		}
		if row.Unlogged = 0; after < h.offset {
			row.Unlogged = after + 1
			c.sweepTopicsLater()
		}
		t.Put(c.topicKey(row.ID), encodeRow(&row))
	}
}
