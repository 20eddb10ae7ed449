package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Detail says what is wanted of a conversation beside itself.
type Detail uint8

// What may be wanted.
const (
	WithMembers     Detail = 1 << iota // all members' ids
	WithQuiet                          // and of those who are quiet
	WithLastMessage                    // the last message that is there, for the app
)

// ConversationDetail is a conversation with what was wanted beside it.
type ConversationDetail struct {
	Conversation
	Members []wire.UserID // by id; where they are stored, and at most maxDetailMembers
	Quiet   []wire.UserID
	Last    *Message // nil: there is none
}

// maxDetailMembers bounds the members listed with a conversation. A system
// conversation may have more: see [Queries.Members].
const maxDetailMembers = 1000

// ConversationDetail returns a conversation with what is wanted beside it. It does
// not ask who wants to know.
func (s *Listings) ConversationDetail(app wire.AppID, id wire.ConversationID, want Detail) (ConversationDetail, error) {
	v, err := s.View()
	if err != nil {
		return ConversationDetail{}, err
	}
	c := reading{conversation: loadConversation(v, conversationScope(app, id)), v: v}
	if r := c.live(v.Now()); r != kernel.None {
		return ConversationDetail{}, closeRefused(v, &kernel.RefusedError{Refusal: r})
	}
	d := c.detail(want)
	return d, v.Close()
}

func (c reading) detail(want Detail) ConversationDetail {
	d := ConversationDetail{Conversation: c.shown()}
	if want&(WithMembers|WithQuiet) != 0 && c.info.Policy.Members {
		c.listMembers(&d, want)
	}
	if want&WithLastMessage != 0 {
		d.Last = c.lastMessage("", 0)
	}
	return d
}

func (c reading) listMembers(d *ConversationDetail, want Detail) {
	left := maxDetailMembers
	prefix := c.scope.Key(nil, tableMember)
	c.v.Scan(prefix, kernel.PrefixEnd(prefix), func(key, value []byte) bool {
		m, err := decodeMember(wire.UserID(bytes.Clone(key[len(prefix):])), value)
		if err != nil {
			c.v.Fail(err)
			return false
		}
		if want&WithMembers != 0 {
			d.Members = append(d.Members, m.User)
		}
		if want&WithQuiet != 0 && m.Quiet {
			d.Quiet = append(d.Quiet, m.User)
		}
		left--
		return left > 0
	})
}

// EachDetail calls f with the conversations of an app in this shard that are there,
// after one, with what is wanted beside each, until it returns false. They come in
// the order of their slots and, in a slot, by id: give the last one to go on. Empty:
// from the first.
func (s *Listings) EachDetail(app wire.AppID, after wire.ConversationID, want Detail, f func(ConversationDetail) bool) error {
	return s.each(app, after, func(c reading) bool { return c.live(c.v.Now()) != kernel.None || f(c.detail(want)) })
}

// each is EachDetail for who reads on by himself, with those that are gone.
func (s *Listings) each(app wire.AppID, after wire.ConversationID, f func(reading) bool) error {
	v, err := s.View()
	if err != nil {
		return err
	}
	v.Pace(s.pace)
	at := kernel.AppendShort(kernel.AppendTable(nil, s.Slots().First, tableHead), app)
	if after != "" {
		switch sc := conversationScope(app, after); {
		case sc.Slot > s.Slots().Last:
			return v.Close() // all of this shard came before it
		case sc.Slot >= s.Slots().First:
			at = append(sc.Key(nil, tableHead), 0)
		}
	}
	for v.Failed() == nil {
		sc, ok := s.nextHead(v, at, app)
		if !ok {
			break
		}
		at = append(sc.Key(nil, tableHead), 0)
		c := reading{conversation: loadConversation(v, sc), v: v}
		if !f(c) {
			break
		}
	}
	return v.Close()
}

// nextHead finds the first head of an app's conversation at or after a key, in its
// slot or a later one.
func (s *Listings) nextHead(v *kernel.View, at []byte, app wire.AppID) (found kernel.Scope, ok bool) {
	for more := true; more && v.Failed() == nil; {
		more = false
		slot := kernel.KeySlot(at)
		prefix := kernel.AppendShort(kernel.AppendTable(nil, slot, tableHead), app)
		v.Scan(at, s.End(), func(key, _ []byte) bool {
			if bytes.HasPrefix(key, prefix) {
				var err error
				if found, _, err = kernel.SplitKey(bytes.Clone(key)); err != nil {
					v.Fail(err)
				}
				ok = true
				return false
			}
			next := kernel.KeySlot(key)
			if next == slot { // the slot has other rows, but no more heads of this app
				if slot == s.Slots().Last {
					return false
				}
				next++
			}
			at, more = kernel.AppendShort(kernel.AppendTable(nil, next, tableHead), app), true
			return false
		})
	}
	return found, ok
}

// LastMessage returns a conversation's last message that is there, as the app sees
// it. A conversation without one refuses with NotFound.
func (s *Listings) LastMessage(app wire.AppID, id wire.ConversationID) (*Message, error) {
	return s.LastMessageFor(app, id, "")
}

// LastMessageFor is LastMessage for a reader.
func (s *Listings) LastMessageFor(app wire.AppID, id wire.ConversationID, reader wire.UserID) (*Message, error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	c, a, refused := access(v, conversationScope(app, id), reader)
	if refused != nil {
		return nil, closeRefused(v, refused)
	}
	m := c.lastMessage(reader, a.AfterSeq)
	if m == nil {
		return nil, closeRefused(v, &kernel.RefusedError{Refusal: kernel.NotFound})
	}
	return m, v.Close()
}

// lastMessage returns the last message after a sequence that a reader may see; nil:
// there is none. It goes back as far as it must: a row that only keeps its place is
// passed without being read.
func (c reading) lastMessage(reader wire.UserID, after wire.Seq) (last *Message) {
	c.v.ScanBack(c.scope.Number(nil, tableMessage, uint64(after)+1), kernel.PrefixEnd(c.scope.Key(nil, tableMessage)), func(key, value []byte) bool {
		if isDeleted(value) {
			return true
		}
		m, err := decodeMessage(c.id(), wire.Seq(kernel.LastNumber(key)), value)
		if err != nil {
			c.v.Fail(err)
			return false
		}
		if m.visibleTo(reader) && !c.hidden[m.Seq] {
			last = m.Preview()
		}
		return last == nil
	})
	return last
}

// Conversation is what a query returns of a conversation.
type Conversation struct {
	ID wire.ConversationID
	Info
	Muted       bool // nobody below a manager may speak
	MemberCount uint32
	LastSeq     wire.Seq
	LastOffset  wire.Offset
	LastMessage int64       // time of the last message, milliseconds since 1970; 0: there was none
	FloorOffset wire.Offset // the log up to here was trimmed
	FloorSeq    wire.Seq    // and so were the messages up to here
}

// Conversation returns a conversation. It does not ask who wants to know.
func (s *Queries) Conversation(app wire.AppID, id wire.ConversationID) (Conversation, error) {
	v, err := s.View()
	if err != nil {
		return Conversation{}, err
	}
	c := loadConversation(v, conversationScope(app, id))
	if r := c.live(v.Now()); r != kernel.None {
		return Conversation{}, closeRefused(v, &kernel.RefusedError{Refusal: r})
	}
	shown := c.shown()
	shown.MemberCount = c.memberCount(v)
	return shown, v.Close()
}

func (c *conversation) shown() Conversation {
	h := &c.head
	return Conversation{
		ID: c.id(), Info: c.info, Muted: h.flags&headMuted != 0, MemberCount: h.members, LastSeq: h.seq, LastOffset: h.offset,
		LastMessage: max(h.timestamp, c.info.Heard), FloorOffset: h.floorOffset, FloorSeq: h.floorSeq,
	}
}
