package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Access is what a reader may see of a conversation log.
type Access struct {
	Role     Role        // RoleNone where members are not stored, and of the app
	First    wire.Offset // the first offset he may see
	AfterSeq wire.Seq    // he may see messages after this
	Last     wire.Offset // the log's last offset
	LastSeq  wire.Seq
	Floor    wire.Offset // the log up to here was trimmed
	Policy   Policy

	hides bool // the reader has deleted single messages for themselves
}

// CanRead tells whether a user may read a conversation's log, and from where.
// The empty user is the app. The conversation alone decides: a user's own rows
// may be behind.
func (s *Queries) CanRead(app wire.AppID, id wire.ConversationID, user wire.UserID) (Access, error) {
	v, err := s.View()
	if err != nil {
		return Access{}, err
	}
	_, a, refused := access(v, conversationScope(app, id), user)
	if refused != nil {
		return Access{}, closeRefused(v, refused)
	}
	return a, v.Close()
}

// CanFollow is CanRead, with the last message that the user has read.
func (s *Queries) CanFollow(app wire.AppID, id wire.ConversationID, user wire.UserID) (Access, wire.Seq, error) {
	v, err := s.View()
	if err != nil {
		return Access{}, 0, err
	}
	c, a, refused := access(v, conversationScope(app, id), user)
	if refused != nil {
		return Access{}, 0, closeRefused(v, refused)
	}
	var read wire.Seq
	if user != "" && (a.Policy.Members || c.isBroadcasts()) {
		read = loadCursor(v, c.scope, user).Read
	}
	return a, read, v.Close()
}

// reading is a conversation as a query reads it, with its log.
type reading struct {
	*conversation
	v *kernel.View

	hidden map[wire.Seq]bool // what the reader has deleted for themselves
}

// access opens a conversation for a reader, or says why he may not read it.
func access(v *kernel.View, s kernel.Scope, user wire.UserID) (reading, Access, *kernel.RefusedError) {
	c := reading{conversation: loadConversation(v, s), v: v}
	if r := c.live(v.Now()); r != kernel.None {
		return reading{}, Access{}, &kernel.RefusedError{Refusal: r}
	}
	a, r := c.access(user)
	if r != kernel.None {
		return reading{}, Access{}, &kernel.RefusedError{Refusal: r}
	}
	if a.hides {
		m, _ := loadMember(v, s, user)
		c.hidden = loadHidden(v, s, &m, a.AfterSeq)
	}
	return c, a, nil
}

func (c reading) access(user wire.UserID) (Access, kernel.Refusal) {
	a := Access{
		First: 1, Last: c.head.offset, LastSeq: c.head.seq, Floor: c.head.floorOffset, Policy: c.info.Policy,
	}
	if user == "" {
		return a, kernel.None
	}
	if !a.Policy.Members {
		return a, orBanned(c.conversation, c.v, user, kernel.None)
	}
	m, ok := loadMember(c.v, c.scope, user)
	if !ok {
		return Access{}, orBanned(c.conversation, c.v, user, kernel.NotMember)
	}
	more := m.more()
	a.Role, a.First, a.AfterSeq, a.hides = m.Role, max(1, more.ClearedOffset), m.after(&a.Policy), more.Hidden > 0
	if !a.Policy.Past {
		a.First = max(a.First, m.JoinedOffset)
	}
	return a, kernel.None
}

// UserAccess is one user's access, or why he has none.
type UserAccess struct {
	User    wire.UserID
	Refusal kernel.Refusal
	Access  Access // with None
}

// CanReadEach is CanRead for many users at one moment: what an edge asks when it
// begins to follow a log for them. A conversation that is not there or not any
// more refuses all of them.
func (s *Queries) CanReadEach(app wire.AppID, id wire.ConversationID, users []wire.UserID) ([]UserAccess, Position, error) {
	v, err := s.View()
	if err != nil {
		return nil, Position{}, err
	}
	c := reading{conversation: loadConversation(v, conversationScope(app, id)), v: v}
	gone := c.live(v.Now())
	each := make([]UserAccess, 0, len(users))
	for _, u := range users {
		one := UserAccess{User: u, Refusal: gone}
		if gone == kernel.None {
			one.Access, one.Refusal = c.access(u)
		}
		each = append(each, one)
	}
	return each, c.position(gone), v.Close()
}

// readable returns a conversation that the reader is a member of. The empty
// reader is the app, which is let in everywhere.
func readable(v *kernel.View, s kernel.Scope, reader wire.UserID) (*conversation, Member, *kernel.RefusedError) {
	c := loadConversation(v, s)
	if refusal := c.live(v.Now()); refusal != kernel.None {
		return nil, Member{}, &kernel.RefusedError{Refusal: refusal}
	}
	if c.isBroadcasts() {
		if r := orBanned(c, v, reader, kernel.None); r != kernel.None { // as in access, or a chat list could read what it cannot follow
			return nil, Member{}, &kernel.RefusedError{Refusal: r}
		}
		return c, broadcastReader(reader), nil
	}
	m, ok := loadMember(v, s, reader)
	if !ok && reader != "" {
		return nil, Member{}, &kernel.RefusedError{Refusal: kernel.NotMember}
	}
	return c, m, nil
}

// Reader names a conversation and who reads it; the empty user is the app.
type Reader struct {
	App          wire.AppID
	Conversation wire.ConversationID
	User         wire.UserID
}

// read runs a query on a conversation that the reader may read.
func (s *source) read(r Reader, query func(c reading, a *Access) kernel.Refusal) error {
	v, err := s.View()
	if err != nil {
		return err
	}
	c, a, refused := access(v, conversationScope(r.App, r.Conversation), r.User)
	if refused != nil {
		return closeRefused(v, refused)
	}
	if refusal := query(c, &a); refusal != kernel.None {
		return closeRefused(v, &kernel.RefusedError{Refusal: refusal})
	}
	return v.Close()
}

// permitted refuses a reader without a permission.
func (c reading) permitted(user wire.UserID, may Permission) kernel.Refusal {
	m := c.visitor(c.v, user)
	if c.info.Policy.Members {
		m, _ = loadMember(c.v, c.scope, user)
	}
	if user != "" && !c.info.Policy.permits(&m, may) {
		return kernel.Forbidden
	}
	return kernel.None
}

func (c reading) shows(m *Message, reader wire.UserID, a *Access) bool {
	return m != nil && m.Seq > max(c.head.floorSeq, a.AfterSeq) && m.visibleTo(reader) && !c.hidden[m.Seq]
}

// after returns the message after which the member may read.
func (m *Member) after(p *Policy) wire.Seq {
	if p.Past {
		return m.more().ClearedSeq
	}
	return max(m.JoinedSeq, m.more().ClearedSeq)
}

// keeps tells whether a message is of the member's time, and they have not deleted it for themselves.
func (m *Member) keeps(r kernel.Reader, c *conversation, seq wire.Seq) bool {
	return seq > m.after(&c.info.Policy) && (m.more().Hidden == 0 || r.Get(appendSeq(hiddenPrefix(c.scope, m.User), seq)) == nil)
}
