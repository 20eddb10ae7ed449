package state

import (
	"github.com/quorate/quorate/internal/tagged"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A topic is a sub-conversation of a community, and has no member rows. Each time code loads a topic's [Member], the
// value is derived from the user's member row in the community. So the user's access to the topic ends when that row is
// deleted. Also, a new topic needs no member rows, even in a community of 100,000 members. [loadMember] and
// [txn.member] derive the value, so code that uses them works in topics unchanged.

// topicSettings is a member's settings in one topic. The row is deleted when the member leaves the community.
type topicSettings struct {
	// These are as in [MemberMore].
	ClearedSeq    wire.Seq
	ClearedOffset wire.Offset
	Hidden        uint32
	Ignores       bool
	IgnoredSeq    wire.Seq

	Quiet  Switch // whether push notifications are off; SwitchKeep: as in the community
	Muting Muting // if Muting.Until is set, notifications are off whatever Quiet is

	joinedSeq wire.Seq // an import says that the member joined after this message; from format level 23
}

func (s *topicSettings) fields(f *fieldCodec) {
	taggedField(f, tagged.TopicJoinedSeq, &s.joinedSeq)
	f.values(&s.ClearedSeq, &s.ClearedOffset, &s.Hidden)
	s.Muting.fieldsWith(f, &s.Ignores)
	f.values(&s.IgnoredSeq)
	enumField(f, &s.Quiet, SwitchOff+1)
}

// muting returns the notification mute that applies in the topic. The parameter `shared` is the member's mute in the
// community.
func (s *topicSettings) muting(shared Muting) Muting {
	if s.Quiet != SwitchKeep || s.Muting.Until != 0 {
		return s.Muting
	}
	return shared
}

// joinMark records where a topic's log ended when users joined the community. Its key is the offset of that join in the
// community's log. Later joins share the mark until the topic has another message.
type joinMark struct {
	Seq    wire.Seq
	Offset wire.Offset
}

func (m *joinMark) fields(f *fieldCodec) { f.values(&m.Seq, &m.Offset) }

// inTopic turns a member of a community into a member of its topic.
func (m *Member) inTopic(r kernel.Reader, topic kernel.Scope) {
	if m.User == "" {
		return
	}
	var mark joinMark
	r.ScanBack(topic.Number(nil, tableJoinMark, 0), topic.Number(nil, tableJoinMark, uint64(m.JoinedOffset)+1), func(_, value []byte) bool {
		readRow(r, value, &mark)
		return false
	})
	m.addTopicSettings(r, topic)
	m.JoinedSeq, m.JoinedOffset = max(m.JoinedSeq, mark.Seq, conversationIn(r, topic).importedBefore(r, m.Joined)), mark.Offset+1
}

// addTopicSettings is like inTopic, but skips the join position, which needs a scan.
func (m *Member) addTopicSettings(r kernel.Reader, topic kernel.Scope) {
	var own topicSettings
	if shared := m.more(); loadRow(r, topic.Name(nil, tableTopicSettings, string(m.User)), &own) || m.More != nil {
		s := m.Settings()
		s.Quiet = s.Ignored || own.Muting.Until != 0 || own.Quiet.applyTo(s.Quiet)
		s.Ignored, s.Muting = s.Ignored || own.Ignores, own.muting(s.Muting)
		m.More = &MemberMore{
			Title: shared.Title, Properties: shared.Properties,
			IgnoredSeq: own.IgnoredSeq, ClearedSeq: own.ClearedSeq, ClearedOffset: own.ClearedOffset, Hidden: own.Hidden,
		}
		m.SetSettings(s)
	}
	mute, muted := loadMuted(r, topic.Name(nil, tableMuted, string(m.User)))
	if muted && !m.mutedForEver() && (!m.Muted || mute.Until == 0 || mute.Until > m.MutedUntil) { // the longer mute wins
		m.Muted, m.MutedUntil = true, mute.Until
	}
	m.JoinedSeq, m.JoinedOffset = own.joinedSeq, 0
}

// adaptToTopic applies a topic's settings to members that were read from [memberScope]. It does nothing outside of
// topics.
func adaptToTopic(r kernel.Reader, s kernel.Scope, members []Member) {
	if memberScope(s) != s {
		for i := range members {
			members[i].addTopicSettings(r, s)
		}
	}
}

// refreshFromCommunity derives a topic's cached member again, if the community's member or the topic's imported
// messages have changed.
func (m *member) refreshFromCommunity(t *txn, topic kernel.Scope, user wire.UserID) *member {
	var imported SeqRange
	if c := t.conversation(topic); c != nil && c.head.imported.Last != 0 {
		imported = SeqRange{c.head.floorSeq + 1, c.head.imported.Last}
	}
	if source := &t.member(memberScope(topic), user).Member; m.source == nil || *m.source != *source || m.imported != imported {
		m.Member, m.source, m.imported = *source, new(*source), imported
		m.inTopic(t, topic)
	}
	return m
}

// uncacheTopicMember must be called after each change to a topic's rows about a member.
func (t *txn) uncacheTopicMember(s kernel.Scope, user wire.UserID) {
	if memberScope(s) != s {
		t.members.Drop(s.Name(nil, tableMember, string(user)))
	}
}

func (t *txn) changeTopicSettings(topic kernel.Scope, user wire.UserID, change func(*topicSettings)) {
	var own topicSettings
	key := topic.Name(nil, tableTopicSettings, string(user))
	loadRow(t, key, &own)
	change(&own)
	t.Put(key, encodeRow(&own))
	t.uncacheTopicMember(topic, user)
}

// writeTopicMember stores which messages of a topic a member has deleted for themselves.
func (t *txn) writeTopicMember(topic kernel.Scope, m *Member) {
	more := m.more()
	t.changeTopicSettings(topic, m.User, func(own *topicSettings) {
		own.ClearedSeq, own.ClearedOffset, own.Hidden = more.ClearedSeq, more.ClearedOffset, more.Hidden
	})
}

// setTopicNotifications stores a member's notification settings for a topic.
func (c roster) setTopicNotifications(user wire.UserID, quiet, ignores bool, muting Muting) {
	c.t.changeTopicSettings(c.scope, user, func(own *topicSettings) {
		switch own.Muting = c.replaceMuting(user, own.Muting, muting); {
		case muting.Until != 0 && (own.Quiet == SwitchKeep || own.Muting.MentionsOnly): // keep Quiet, which applies again when the timed mute ends
		case muting.Until != 0, !quiet:
			own.Quiet = SwitchOff
		default:
			own.Quiet = SwitchOn
		}
		if own.Ignores != ignores {
			own.Ignores, own.IgnoredSeq = ignores, c.head.seq
		}
	})
}

// joinTopics records the current end of each topic, for the users who join the community at an offset.
func (c roster) joinTopics(offset wire.Offset) {
	for _, row := range c.topicRows(c.t) {
		if topic := c.topic(c.t, row.ID); topic != nil && topic.head.seq != row.Marked {
			c.t.Put(topic.scope.Number(nil, tableJoinMark, uint64(offset)), encodeRow(&joinMark{topic.head.seq, topic.head.offset}))
			row.Marked = topic.head.seq
			c.t.Put(c.topicKey(row.ID), encodeRow(&row))
		}
	}
}

// Revocation reports that users are no longer allowed to read a topic. A revocation is not an entry in the topic's log,
// because removing a member from the community would then write one entry per topic.
type Revocation struct {
	Log   LogKey
	Users []wire.UserID
}

// leaveTopics deletes former members' settings and cursors in the topics, and revokes their subscriptions. Mutes stay.
func (c roster) leaveTopics(users []wire.UserID) {
	t := c.t
	for _, topic := range c.topics(t) {
		for _, user := range users {
			if key := topic.scope.Name(nil, tableTopicSettings, string(user)); t.Get(key) != nil {
				t.Delete(key)
				deleteAll(t, hiddenPrefix(topic.scope, user))
			}
			if key := topic.scope.Name(nil, tableCursor, string(user)); t.Get(key) != nil {
				t.Delete(key)
			}
		}
		if t.report != nil {
			t.report.Revoked = append(t.report.Revoked, Revocation{topic.log(), users})
		}
	}
}

// memberCount returns how many members a conversation has. For a topic, it counts the members of the community.
func (c *conversation) memberCount(r kernel.Reader) uint32 {
	if !c.isTopic() {
		return c.head.members
	}
	var community *conversation
	if t, ok := r.(*txn); ok { // the community's head may have unwritten changes
		community = t.conversation(memberScope(c.scope))
	} else {
		community = loadConversation(r, memberScope(c.scope))
	}
	if community == nil {
		return 0
	}
	return community.head.members
}

// sharesCursors reports whether members see each other's cursors.
func (c *conversation) sharesCursors() bool {
	return c.head.members <= c.info.Policy.Receipts && !c.isTopic() && !c.isBroadcasts()
}
