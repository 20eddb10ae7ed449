package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A topic is a conversation inside another conversation, which is called its community. A topic has no row in chat
// lists. A change of a topic counts as a change of the community, because the community's preview is computed from its
// topics too.
//
// A small conversation pushes each change to its members. A larger one is either cold (its members' chat list rows are
// current) or warm (readers must query the conversation): see chat_list_update.go.
const (
	// topicActivityMillis is the minimum interval between two reports that a community's topics have changed. It
	// applies to communities that are too large to push each change.
	topicActivityMillis = 1000
	// maxColdReads bounds the reads that it takes to make a conversation cold. The estimate is the number of members
	// times the number of topics, plus the rows in the members' index of unread threads.
	maxColdReads = 2000
)

// updateCommunity propagates a change of a topic to its community. The change affects the given members, or all members
// if users is empty. The function does nothing for a conversation that is not a topic.
func (c listUpdater) updateCommunity(users []wire.UserID) {
	if !c.isTopic() {
		return
	}
	t := c.t
	community := listUpdater{t.conversation(memberScope(c.scope)), t}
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

// invalidateNested handles a change that affects the members' unread threads or topics, but has no entry in this
// conversation's log.
func (c listUpdater) invalidateNested() {
	if c.head.isSmall() {
		c.invalidate()
	} else if c.head.flags&headListed != 0 {
		c.sweepTopicsLater()
	}
}

// sweepTopicsLater sets the timer that runs sweepTopics, unless it is already set.
func (c listUpdater) sweepTopicsLater() {
	if t, h := c.t, &c.head; h.nested&headTopicsChanged == 0 {
		h.nested |= headTopicsChanged
		c.touch(t)
		t.SetTimer(t.Stamp+topicActivityMillis, timerTopics, c.scope.Key(nil, tableHead))
	}
}

// sweepTopics appends an entry to a community's log, to record that the community's topics have changed. The entry
// makes the community warm. It also causes the chat lists that clients have open to read the community again.
func sweepTopics(t *txn, headKey []byte) kernel.Refusal {
	switch c := t.conversationAt(headKey); {
	case c == nil: // a restore may write the timer before the conversation
		return kernel.NotFound
	case c.live(t.Stamp) == kernel.None && c.head.nested&headTopicsChanged != 0:
		c.head.nested &^= headTopicsChanged
		c.appendMetadataEntry(t, &Entry{Kind: EntryTopicActivity})
		listUpdater{c, t}.logTopicRanges()
	}
	return kernel.None
}

// staysWarm reports whether the conversation must stay warm, because updating all members' rows would take too long.
func (c listUpdater) staysWarm() bool {
	if c.head.members > maxColdMembers || c.head.nested == 0 {
		return c.head.members > maxColdMembers
	}
	topics := c.topics(c.t)
	reads := int(c.head.members) * len(topics)
	for _, conv := range append(topics, c.conversation) {
		if reads <= maxColdReads {
			reads += countRows(c.t, conv.scope.Key(nil, tableUnreadThread), maxColdReads+1)
		}
	}
	return reads > maxColdReads
}
