package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// MessagePage is the messages that were sent to a member in a part of a log.
type MessagePage struct {
	Conversation wire.ConversationID
	Messages     []*Message
	Upto         wire.Offset // where the page ends
	More         bool        // the requested range goes on

	Joined wire.Offset // of the membership; 0: there is none, and nothing else is set
	Start  wire.Offset // no stream includes what is before: the member's joining, or format level 17
	Pushed bool        // as in [ChatPreview]
	Listed bool        // else it needs an [Enlist]
}

func (c *conversation) streamStart(m *Member) wire.Offset {
	if c.head.flags&headListed != 0 && c.head.listChanges == 0 {
		return c.head.offset
	}
	return max(m.JoinedOffset, c.head.listedSince)
}

// newMessagesBytes is about the most that one call of NewMessages returns.
const newMessagesBytes = 128 << 10

// NewMessages returns a page for each range. A range may reach, or begin, beyond the end of its log.
// Imported messages are not new, and are left out.
func (s Chats) NewMessages(app wire.AppID, user wire.UserID, ranges []LogRange) ([]MessagePage, error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	pages, room := make([]MessagePage, len(ranges)), newMessagesBytes
	for i, r := range ranges {
		p := &pages[i]
		c, m, refused := readable(v, conversationScope(app, r.Conversation), user)
		if p.Conversation = r.Conversation; refused != nil {
			continue
		}
		p.Joined, p.Start, p.Pushed, p.Listed = m.JoinedOffset, c.streamStart(&m), c.head.isPushed(), c.head.flags&headListed != 0
		end := min(r.Upto, c.head.offset)
		if p.Upto = min(max(r.After, p.Start, c.head.floorOffset), end); p.Upto < end && room > 0 {
			limit := int(min(end-p.Upto, wire.MaxPageEntries))
			room -= p.read(v, &LogQuery{Log: c.log(), Reader: user, After: p.Upto, Limit: limit, Bytes: room, Onward: true}, end)
		}
		p.More = p.Upto < end
	}
	return pages, v.Close()
}

func (p *MessagePage) read(v *kernel.View, q *LogQuery, end wire.Offset) (size int) {
	log, refused := readConversationLog(v, q)
	if refused != nil {
		v.Fail(refused)
		return 0
	}
	p.Upto = min(log.Upto, end)
	for _, e := range log.Entries {
		if size += e.size(); e.IsNewMessage() && e.Offset <= end {
			p.Messages = append(p.Messages, e.Message)
		}
	}
	return size
}

// IsNewMessage reports whether the entry is a message that was sent here, and not imported.
func (e *Entry) IsNewMessage() bool { return e.Kind == EntryMessage && e.Message.Brought == 0 }

// FrameSize estimates the bytes that the page's messages add to a frame.
func (p *MessagePage) FrameSize() (size int) {
	for _, m := range p.Messages {
		size += m.size()
	}
	return size
}
