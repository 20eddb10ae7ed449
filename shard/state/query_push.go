package state

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// CurrentMessage returns a message in its current state, and the name of its conversation. The message is nil if it was
// recalled, deleted or removed by retention, or if the conversation is gone.
func (s Chats) CurrentMessage(app wire.AppID, id wire.ConversationID, seq wire.Seq) (m *Message, name string, _ error) {
	v, err := s.View()
	if err != nil {
		return nil, "", err
	}
	if c := loadConversation(v, conversationScope(app, id)); c.live(v.Now()) == kernel.None {
		m, name = liveMessage(v, c, seq), c.info.Name
	}
	return m, name, v.Close()
}

// liveMessage returns a message, or nil if it was recalled, deleted or removed by retention.
func liveMessage(r kernel.Reader, c *conversation, seq wire.Seq) *Message {
	if m := loadMessage(r, c.scope, seq); m != nil && !m.Recalled && !m.Deleted && seq > c.head.floorSeq {
		return m
	}
	return nil
}

// StillUnread filters the messages in candidates. For each user, it returns the messages that should still appear as
// push notifications, ignoring whether the chat is muted. Users without such messages are left out. StillUnread refuses
// a conversation that this replica does not have. A conversation that was destroyed or has expired has no unread
// messages.
func (s Chats) StillUnread(app wire.AppID, id wire.ConversationID, candidates map[wire.UserID][]wire.Seq) (map[wire.UserID][]wire.Seq, error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	c := loadConversation(v, conversationScope(app, id))
	if r := c.live(v.Now()); r == kernel.NotFound {
		return nil, closeRefused(v, &kernel.RefusedError{Refusal: r})
	} else if r != kernel.None {
		return nil, v.Close()
	}
	unread, messages := map[wire.UserID][]wire.Seq{}, map[wire.Seq]*Message{}
	for _, user := range slices.Sorted(maps.Keys(candidates)) {
		member, ok := loadMember(v, c.scope, user)
		if !ok {
			continue
		}
		to := recipient{v, c, member}
		for _, seq := range candidates[user] {
			m, loaded := messages[seq]
			if !loaded {
				m = liveMessage(v, c, seq)
				messages[seq] = m
			}
			if m == nil {
				continue
			}
			if verdict := to.pushVerdict(m); verdict.pushed || verdict.silenced {
				unread[user] = append(unread[user], seq)
			}
		}
	}
	return unread, v.Close()
}
