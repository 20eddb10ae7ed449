package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A community's log names the ranges of its topics' logs that have new messages, in entries of the kind
// [EntryTopicActivity]. So one offset of the community is a position in all of its topics, and a message
// stream needs no row, subscription or part of its cursor for a topic. With a position for each topic, a
// cursor could not hold two communities, and each member's slot would have to learn of each topic.
//
// A small community logs each message at once. A larger one notes in the topic's row where the unlogged
// messages begin, and logs them with the entry that it appends once a second.
const (
	topicRangeLevel = 22
	// topicRangeEntries bounds a range. A stream cannot stop inside one, so a frame must hold that many
	// streamed texts.
	topicRangeEntries = 4
	// maxSweptRanges is how many ranges one timer logs. The next one logs the rest.
	maxSweptRanges = 4096
)

// topicRange returns the part of a topic's log that an [EntryTopicActivity] names, if it names one.
func (e *Entry) topicRange() (r LogRange, ok bool) {
	ok = len(e.Changed) > 0 && decodeRow(e.Changed, &r) == nil
	return r, ok
}

// completedMessage follows the entry with which a message has all of its content. It does nothing
// outside of topics.
func (c listing) completedMessage(offset wire.Offset) {
	t := c.t
	if c.head.flags&headListed != 0 || !c.isTopic() || !t.AtLevel(topicRangeLevel) {
		return
	}
	switch community := (listing{t.conversation(memberScope(c.scope)), t}); {
	case community.live(t.Stamp) != kernel.None:
	case community.head.nested&headTopicsChanged != 0: // also if it has become small, to keep the order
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

// logTopicRanges logs what a community's topic rows have noted.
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
			upto := min(h.gaps.ahead(h.gaps.behind(after), topicRangeEntries), h.offset)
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
