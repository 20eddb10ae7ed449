package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// ChatUpdate is a small conversation after a change, as one member sees it. It travels between nodes,
// and is never stored.
type ChatUpdate struct {
	User    wire.UserID
	Preview ChatPreview // full

	// Messages are all that the member may read between After and the preview's offset.
	After    wire.Offset
	Messages []*Message
	Start    wire.Offset // see [MessagePage]
}

// MemberNote is the part of an update that the member's slot stores.
type MemberNote struct {
	User wire.UserID
	chatNote
}

// Note returns what is stored of the update.
func (u *ChatUpdate) Note() MemberNote {
	p := &u.Preview
	return MemberNote{u.User, chatNote{p.Joined, p.Standing, p.Revision(), p.Offset}}
}

// Row returns the note as a row of a [kernel.DeliverOutbox].
func (n *MemberNote) Row(app wire.AppID, id wire.ConversationID) kernel.OutboxRow {
	return kernel.OutboxRow{
		OutboxRef:  kernel.OutboxRef{Kind: OutboxChat, App: app, Conversation: id, User: n.User},
		OutboxNote: kernel.OutboxNote{On: true, Body: encodeRow(&n.chatNote)},
	}
}

// Updates passes the members' updates for each dirty chat to emit, which must not keep the list. There are
// none if the conversation is gone or has grown. One that is still being restored is skipped.
func (s Chats) Updates(dirty []DirtyChat, emit func(DirtyMark, []ChatUpdate)) error {
	v, err := s.View()
	if err != nil {
		return err
	}
	r := &messageCache{Reader: v}
	var updates []ChatUpdate
	for i := range dirty {
		d := &dirty[i]
		c := loadConversation(r, conversationScope(d.App, d.Conversation))
		if updates = updates[:0]; c.live(v.Now()) == kernel.None && c.head.isPushed() {
			updates = c.appendUpdates(updates, r, d)
		}
		if c != nil && v.Failed() == nil {
			emit(d.DirtyMark, updates)
		}
	}
	return v.Close()
}

func (c *conversation) appendUpdates(updates []ChatUpdate, r kernel.Reader, d *DirtyChat) []ChatUpdate {
	users := d.Users
	if len(users) == 0 {
		users = c.allMembers(r)
	}
	after, messages := c.messagesSince(r, d)
	for i, user := range users {
		m, ok := loadMember(r, c.scope, user)
		if !ok {
			continue
		}
		updates = append(updates, ChatUpdate{User: user, Preview: previewOf(r, c, &m), After: after, Start: c.streamStart(&m)})
		u := &updates[len(updates)-1]
		if IsPair(c.id()) && len(users) == 2 {
			u.Preview.Peer = users[1-i] // saves a read
		}
		u.Preview.fill(r, c, &m)
		for _, one := range messages {
			if one.Seq > m.JoinedSeq && one.visibleTo(user) && m.keeps(r, c, one.Seq) {
				u.Messages = append(u.Messages, one)
			}
		}
	}
	return updates
}

// An update carries no messages if they would exceed these limits. A stream then reads them from the log.
const (
	maxUpdateMessages = 16
	maxUpdateBytes    = 32 << 10
)

func (c *conversation) messagesSince(r kernel.Reader, d *DirtyChat) (after wire.Offset, messages []*Message) {
	if d.After == 0 || c.head.seq-d.AfterSeq > maxUpdateMessages {
		return c.head.offset, nil
	}
	size := 0
	for seq := d.AfterSeq + 1; seq <= c.head.seq; seq++ {
		if m := loadMessage(r, c.scope, seq); m != nil && m.Brought == 0 {
			if messages, size = append(messages, m), size+m.size(); size > maxUpdateBytes {
				return c.head.offset, nil
			}
		}
	}
	return d.After, messages
}

// ChatRef names a user's chat.
type ChatRef struct {
	App          wire.AppID
	User         wire.UserID
	Conversation wire.ConversationID
	Peer         wire.UserID // of a direct chat
}

// StoredChat is what the member's own slot adds to a [ChatUpdate].
type StoredChat struct {
	Row     ChatRow
	Remark  string      // about the peer
	Version ListVersion // of the list, when this was read
	Inbox   uint64      // the number of its next entry
}

// Stored reads chats of the shard's users.
func (s Chats) Stored(refs []ChatRef) ([]StoredChat, error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	all := make([]StoredChat, len(refs))
	for i, ref := range refs {
		d, _ := loadChatList(v, userScope(ref.App, ref.User))
		all[i] = StoredChat{Row: loadChat(v, d.scope, ref.Conversation), Version: d.version(v), Inbox: d.Inbox}
		if ref.Peer != "" {
			all[i].Remark = loadContact(v, d.scope, ref.Peer).Remark
		}
	}
	return all, v.Close()
}
