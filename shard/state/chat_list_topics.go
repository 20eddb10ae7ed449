package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A topic has no row in chat lists. Its changes count as changes of its community, whose preview reads
// the topics.
const (
	// topicActivityMillis is the minimum interval at which a community that is too large to push updates reports
	// changes of its topics.
	topicActivityMillis = 1000
	// maxColdReads bounds the reads that it takes to make a conversation cold: its members times its topics, plus its
	// members' listed threads.
	maxColdReads = 2000
)

// updateCommunity propagates a change of a topic to its community. The change affects the given members, or all members
// if users is empty. It does nothing for a conversation that is not a topic.
func (c listing) updateCommunity(users []wire.UserID) {
	if !c.isTopic() {
		return
	}
	t := c.t
	community := listing{t.conversation(memberScope(c.scope)), t}
	if community.live(t.Stamp) != kernel.None {
		return
	}
	h := &community.head
	if h.nested&headHasTopics == 0 {
		if !t.AtLevel(notificationsLevel) {
			t.BackfillSlot(c.scope.Slot)
			return
		}
		h.nested, users = h.nested|headHasTopics, nil
		community.touch(t)
	}
	if len(users) > 0 {
		community.updateMembers(users...)
	} else {
		community.invalidateNested()
	}
}

// invalidateNested handles a change of the members' unread threads or topics that has no entry in this conversation's
// log.
func (c listing) invalidateNested() {
	if c.head.isSmall() {
		c.invalidate()
	} else if c.head.flags&headListed != 0 {
		c.sweepTopicsLater()
	}
}

func (c listing) sweepTopicsLater() {
	if t, h := c.t, &c.head; h.nested&headTopicsChanged == 0 {
		h.nested |= headTopicsChanged
		c.touch(t)
		t.SetTimer(t.Stamp+topicActivityMillis, timerTopics, c.scope.Key(nil, tableHead))
	}
}

// sweepTopics logs that a community's topics have changed. The entry makes the community warm, and makes watches read
// it again.
func sweepTopics(t *txn, headKey []byte) kernel.Refusal {
	switch c := t.conversationAt(headKey); {
	case c == nil: // a restore may write the timer before the head
		return kernel.NotFound
	case c.live(t.Stamp) == kernel.None && c.head.nested&headTopicsChanged != 0:
		c.head.nested &^= headTopicsChanged
		c.appendMetadataEntry(t, &Entry{Kind: EntryTopicActivity})
		listing{c, t}.logTopicRanges()
	}
	return kernel.None
}

// staysWarm reports whether updating all members' rows would take too long.
func (c listing) staysWarm() bool {
	if c.head.members > maxColdMembers || c.head.nested == 0 {
		return c.head.members > maxColdMembers
	}
	topics := c.topics(c.t)
	reads := int(c.head.members) * len(topics)
	for _, one := range append(topics, c.conversation) {
		if reads <= maxColdReads {
			reads += countRows(c.t, one.scope.Key(nil, tableUnreadThread), maxColdReads+1)
		}
	}
	return reads > maxColdReads
}
