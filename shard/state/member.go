package state

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// Role is what a member may do. Its numbers are durable and are those of the
// protocol.
type Role uint8

// The roles.
const (
	RoleNone    Role = 0 // not a member
	RoleMember  Role = 1
	RoleManager Role = 2
	RoleOwner   Role = 3
)

// Member is a user in a conversation.
type Member struct {
	User         wire.UserID
	Role         Role
	Nickname     string
	Joined       int64       // milliseconds since 1970
	JoinedOffset wire.Offset // of the entry of his joining
	JoinedSeq    wire.Seq    // the conversation's last message then: where his cursors begin
	Muted        bool
	MutedUntil   int64 // with Muted: milliseconds since 1970; 0: for ever
	Quiet        bool  // he wants no push notifications of this conversation

	More *MemberMore `json:",omitempty"`
}

// mutedAt tells whether the member may not speak at that time.
func (m *Member) mutedAt(now int64) bool {
	return m.Muted && (m.MutedUntil == 0 || now < m.MutedUntil)
}

// roster is a conversation's members, and those who are kept out or muted, while
// a command changes them.
type roster struct {
	*conversation
	t *txn
}

// mutedForEver tells whether the member may not speak until he is let again.
func (m *Member) mutedForEver() bool { return m.Muted && m.MutedUntil == 0 }

// member is a member's row, decoded and cached by apply, with the running sum
// of his unread exceptions once that was read. User is empty when the user is
// not a member: that is cached too.
type member struct {
	Member
	exceptions exceptions
	source     *Member // in a topic: the community's member that this was derived from
}

const (
	memberVersion = 3

	memberMuted    = 1
	memberQuiet    = 2
	memberFlagsEnd = 4
)

// appendMember appends
//
//	| version, 1 | role, 1 | flags, 1 | nickname | joined | joined offset | joined seq | muted until |
//
// The first version, which a member has who is not quiet, knows only the flag
// of a mute. The third has a [MemberMore] at its end.
func appendMember(b []byte, m *Member) []byte {
	version, flags := byte(1), byte(0)
	if m.Muted {
		flags |= memberMuted
	}
	if m.Quiet {
		version, flags = 2, flags|memberQuiet
	}
	if m.More != nil {
		version = memberVersion
	}
	b = append(b, version, byte(m.Role), flags)
	b = bin.AppendString(b, m.Nickname)
	b = bin.AppendUvarint(b, uint64(m.Joined))
	b = bin.AppendUvarint(b, uint64(m.JoinedOffset))
	b = bin.AppendUvarint(b, uint64(m.JoinedSeq))
	b = bin.AppendUvarint(b, uint64(m.MutedUntil))
	if m.More == nil {
		return b
	}
	return appendForm(b, m.More)
}

func decodeMember(user wire.UserID, b []byte) (Member, error) {
	in := bin.NewReader(b)
	version := kernel.ReadVersion(in, memberVersion)
	role, flags := Role(in.Byte()), in.Byte()
	if flags >= memberFlagsEnd || version == 1 && flags&memberQuiet != 0 {
		in.Fail(fmt.Errorf("%w: member flags %x", bin.ErrRange, flags))
	}
	m := Member{
		User: user, Role: role, Muted: flags&memberMuted != 0, Quiet: flags&memberQuiet != 0, Nickname: in.String(), Joined: int64(in.Uvarint()),
		JoinedOffset: wire.Offset(in.Uvarint()), JoinedSeq: wire.Seq(in.Uvarint()), MutedUntil: int64(in.Uvarint()),
	}
	if version == memberVersion {
		m.More = new(MemberMore)
		readForm(in, m.More)
	}
	if m.Role == RoleNone || m.Role > RoleOwner {
		in.Fail(fmt.Errorf("%w: role %d", bin.ErrRange, m.Role))
	}
	if err := in.Close(); err != nil {
		return Member{}, fmt.Errorf("decode a member: %w", err)
	}
	return m, nil
}

// loadMember reads a member, and false when the user is none.
func loadMember(r kernel.Reader, s kernel.Scope, user wire.UserID) (Member, bool) {
	var k keyBuffer
	stored := memberScope(s)
	b := getRow(r, stored.Name(k[:0], tableMember, string(user)))
	if b == nil {
		return Member{}, false
	}
	m, err := decodeMember(user, b)
	if err != nil {
		r.Fail(err)
		return Member{}, false
	}
	if stored != s {
		m.inTopic(r, s)
	}
	return m, true
}

// member returns a user's membership to read and change. Its User is empty when
// the user is not a member.
func (t *txn) member(s kernel.Scope, user wire.UserID) *member {
	t.KeyBuf = s.Name(t.KeyBuf[:0], tableMember, string(user))
	m := t.members.Get(t.KeyBuf)
	if m != nil && m.source == nil {
		return m
	}
	if m == nil {
		m = new(member)
		t.members.Put(t.KeyBuf, m)
	}
	if memberScope(s) != s {
		return m.followCommunity(t, s, user)
	}
	m.Member, _ = loadMember(t, s, user)
	return m
}

// writeMember writes a member's row.
func (t *txn) writeMember(s kernel.Scope, m *member) {
	if m.source != nil {
		t.writeTopicMember(s, &m.Member)
		return
	}
	t.KeyBuf = s.Name(t.KeyBuf[:0], tableMember, string(m.User))
	t.ValBuf = appendMember(t.ValBuf[:0], &m.Member)
	t.Put(t.KeyBuf, t.ValBuf)
}

// checkMembers refuses a command about members that can never succeed.
func checkMembers(c *conversation, now int64, users []wire.UserID) kernel.Result {
	if r := checkUsers(c, now, users); r.Refusal != kernel.None {
		return r
	}
	if !c.info.Policy.Members {
		return kernel.Refuse(kernel.Invalid, "this kind of conversation stores no members")
	}
	return kernel.Result{}
}

// checkUsers refuses a command about users that can never succeed.
func checkUsers(c *conversation, now int64, users []wire.UserID) kernel.Result {
	switch r := c.live(now); {
	case r != kernel.None:
		return kernel.Refuse(r, "")
	case len(users) == 0 || slices.Contains(users, ""):
		return kernel.Refuse(kernel.Invalid, "a user's id is empty")
	case len(users) > wire.MaxMembersAdded:
		return kernel.Refuse(kernel.Limit, "too many users in one command")
	default:
		return kernel.Result{}
	}
}
