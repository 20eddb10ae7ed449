package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A community is a conversation with sub-conversations, its topics. The community and each topic have their own logs.
// When a topic gets new messages, the community's log gets an [EntryTopicActivity] that names the range of those
// messages in the topic's log.
//
// So one offset in the community's log is also a position in all of the community's topics. This matters for a client's
// message stream, which delivers the messages of all of the client's chats. Without these entries, the stream's cursor
// would need a position for each topic, and two communities would be enough to exceed the cursor's size limit. Each
// member's slot would also have to track every topic.
//
// A small community logs each message at once. A larger community records in the [topicRow] where the unlogged messages
// begin, and logs them once a second.
const (
	topicRangeLevel = 22 // the format level that added these ranges
	// topicRangeEntries is the most entries in one range. A message stream cannot stop inside a range, so this many
	// messages of the largest size must fit into one protocol frame.
	topicRangeEntries = 4
	// maxSweptRanges is the most ranges that one timer logs. A new timer logs the remaining ranges.
	maxSweptRanges = 4096
)

// topicRange returns the part of a topic's log that an [EntryTopicActivity] names, if it names one.
func (e *Entry) topicRange() (r LogRange, ok bool) {
	ok = len(e.Changed) > 0 && decodeRow(e.Changed, &r) == nil
	return r, ok
}

// logCompletedMessage records in the community that a topic's message became complete at an offset. A message whose
// text is appended in pieces is complete only after the last piece. logCompletedMessage does nothing if the
// conversation is not a topic.
func (c listUpdater) logCompletedMessage(offset wire.Offset) {
	t := c.t
	if c.head.flags&headListed != 0 || !c.isTopic() || !t.AtLevel(topicRangeLevel) {
		return
	}
	switch community := (listUpdater{t.conversation(memberScope(c.scope)), t}); {
	case community.live(t.Stamp) != kernel.None:
	case community.head.nested&headTopicsChanged != 0: // a timer is set; wait for it even if the community has become small, to keep the ranges in order
		var row topicRow
		if key := community.topicKey(c.id()); loadRow(t, key, &row) && row.Unlogged == 0 {
			row.Unlogged = offset
			t.Put(key, encodeRow(&row))
		}
	case community.head.isSmall():
		community.logTopicRange(LogRange{c.id(), offset - 1, offset})
	}
}

func (c listUpdater) logTopicRange(r LogRange) {
	c.appendAs(c.t, "", &Entry{Kind: EntryTopicActivity, Stamp: max(c.t.Stamp, c.info.Patched, c.info.Updated), Changed: encodeRow(&r)})
}

// logTopicRanges logs the unlogged ranges of all of a community's topics.
func (c listUpdater) logTopicRanges() {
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
