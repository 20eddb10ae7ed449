package state

import (
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// ImportUsers brings in what users were elsewhere in a conversation that was brought in,
// too. Only the app may. Each is taken once: what is changed here later stays. Those who
// cannot be it are listed in Result.Users, and tried again the next time.
type ImportUsers struct {
	Conversation wire.ConversationID
	As           ImportedAs
	Users        []wire.UserID // at most 500
	// Since has one number for each user, or none: of members since when, in milliseconds since
	// 1970; of [ImportedUnread] how many messages they had not read.
	Since []int64
}

// ImportedAs is what a user was. Its numbers are durable.
type ImportedAs byte

// What users can have been.
const (
	ImportedMember  ImportedAs = 1
	ImportedManager ImportedAs = 2
	ImportedMuted   ImportedAs = 3 // for ever
	ImportedBlocked ImportedAs = 4 // kept out
	ImportedUnread  ImportedAs = 5 // who had not read all messages
	importedAsEnd   ImportedAs = 6 // of those that [ImportUsers] accepts
	ImportedQuiet   ImportedAs = 6 // wants no push notifications; only for [MergeUsers]
)

func (*ImportUsers) Kind() kernel.Kind { return kindImportUsers }

func (c *ImportUsers) Subject() kernel.Subject { return ofConversation(c.Conversation) }

func (c *ImportUsers) Append(b []byte) []byte {
	b = append(bin.AppendString(b, c.Conversation), byte(c.As))
	b = bin.AppendUvarint(kernel.AppendIDs(b, c.Users), uint64(len(c.Since)))
	for _, at := range c.Since {
		b = bin.AppendUvarint(b, uint64(at))
	}
	return b
}

func (c *ImportUsers) Decode(in *bin.Reader) {
	c.Conversation, c.As = kernel.ReadID[wire.ConversationID](in), ImportedAs(in.Byte())
	c.Users = kernel.ReadIDs[wire.UserID](in, kernel.MaxListed)
	for range in.Count(kernel.MaxListed) {
		c.Since = append(c.Since, int64(in.Uvarint()))
	}
}

func (c *ImportUsers) apply(t *txn, h *kernel.Header) kernel.Result {
	conv := t.conversation(conversationScope(h.App, c.Conversation))
	if r := checkUsers(conv, t.Stamp, c.Users); r.Refusal != kernel.None {
		return r
	}
	if r := c.check(conv, h); r.Refusal != kernel.None {
		return r
	}
	result := kernel.Result{Conversation: c.Conversation, Existed: true, Timestamp: conv.info.Updated}
	members := roster{conv, t}
	if conv.info.Brought == 0 {
		return result
	}
	fresh := slices.DeleteFunc(distinct(c.Users), func(u wire.UserID) bool { return c.isKnown(members, u) })
	if len(fresh) == 0 {
		return result
	}
	if c.As == ImportedUnread {
		result.Users = c.unread(members, fresh)
		result.Existed, result.Count = false, uint64(len(fresh)-len(result.Users))
		return result
	}
	if outboxFull(t, conv, fresh) {
		return kernel.Refuse(kernel.Backlogged, "too much waits to be told to the members")
	}
	members.withoutEdit(0, func() { result.Users = c.take(members, fresh) })
	result.Existed, result.Count = false, uint64(len(fresh)-len(result.Users))
	result.Offset, result.Timestamp = conv.head.offset, conv.info.Updated
	return result
}

// check refuses what is said of no user, or of none of such a conversation.
func (c *ImportUsers) check(conv *conversation, h *kernel.Header) kernel.Result {
	switch {
	case h.Actor != "":
		return kernel.Refuse(kernel.Forbidden, "only the app brings in what was elsewhere")
	case c.As == 0 || c.As >= importedAsEnd || len(c.Since) > 0 && len(c.Since) != len(c.Users):
		return kernel.Refuse(kernel.Invalid, "it does not say what the users were")
	case c.As == ImportedUnread && (!conv.info.Policy.Unread || len(c.Since) == 0):
		return kernel.Refuse(kernel.Invalid, "this kind of conversation does not count what is unread")
	case !conv.info.Policy.Members && (c.As == ImportedMember || c.As == ImportedManager):
		return kernel.Refuse(kernel.Invalid, "this kind of conversation stores no members")
	default:
		return kernel.Result{}
	}
}

// isKnown tells whether nothing is to be done for a user: he was taken before, or is so
// already, which is noted.
func (c *ImportUsers) isKnown(members roster, u wire.UserID) bool {
	if members.noted(c.As, u) {
		return true
	}
	so := c.isSo(members, u)
	if so {
		members.note(c.As, u, false)
	}
	return so
}

// isSo tells whether a user is muted or kept out here already: nobody needs to be told.
func (c *ImportUsers) isSo(members roster, u wire.UserID) bool {
	switch {
	case c.As == ImportedBlocked:
		return members.banned(members.t, u)
	case c.As != ImportedMuted:
		return false
	case members.info.Policy.Members:
		return members.t.member(members.scope, u).mutedForEver()
	default:
		row, muted := loadMuted(members.t, members.scope.Name(nil, tableMuted, string(u)))
		return muted && row.Until == 0
	}
}

// take makes the users what they were, and returns those who cannot be it.
func (c *ImportUsers) take(members roster, users []wire.UserID) (refused []kernel.UserResult) {
	if c.As == ImportedMember {
		refused = members.bring(users, nil)
		c.date(members)
		return refused
	}
	var done []wire.UserID
	for _, u := range users {
		if r := c.one(members, u); r != kernel.None {
			refused = append(refused, kernel.UserResult{User: u, Refusal: r})
			continue
		}
		members.note(c.As, u, true)
		done = append(done, u)
	}
	if len(done) == 0 {
		return refused
	}
	switch c.As {
	case ImportedMuted:
		members.append(members.t, &Entry{Kind: EntryMuted, Users: done})
	case ImportedBlocked:
		offset := members.append(members.t, &Entry{Kind: EntryBanned, Users: done})
		members.tellBans(done, offset, true)
		members.expel(done)
	default:
	}
	return refused
}

// unread has members not have read some messages, which count for nobody when they are brought in.
// They are told so as soon as they come, and it is over when they have read the last message.
func (c *ImportUsers) unread(members roster, users []wire.UserID) (refused []kernel.UserResult) {
	t, last, counts := members.t, members.head.seq, map[wire.UserID]int64{}
	for i, u := range c.Users {
		counts[u] = min(c.Since[i], int64(last))
	}
	for _, u := range users {
		if t.member(members.scope, u).User == "" {
			refused = append(refused, kernel.UserResult{User: u, Refusal: kernel.NotMember})
			continue
		}
		members.note(c.As, u, true)
		if counts[u] > 0 {
			t.except(members.conversation, u, counts[u])
		}
	}
	return refused
}

// one gives a user a role, or takes something from him.
func (c *ImportUsers) one(members roster, u wire.UserID) kernel.Refusal {
	if c.As == ImportedBlocked {
		if r := members.ban(u, BanTerms{}); r != kernel.Exists {
			return r
		}
		return kernel.None
	}
	if r := members.overrules(members.t, "", u); r != kernel.None {
		return r
	}
	if c.As == ImportedMuted {
		return members.mute(u, mutedRow{}, true)
	}
	if m := members.t.member(members.scope, u); m.Role == RoleMember {
		members.setRole(m, RoleManager)
	}
	return kernel.None
}

// date has the members be it since when they were it elsewhere.
func (c *ImportUsers) date(members roster) {
	for i, at := range c.Since {
		m := members.t.member(members.scope, c.Users[i])
		if m.User != "" && m.JoinedOffset == members.head.offset && at > 0 && at < m.Joined {
			m.Joined = at
			members.t.writeMember(members.scope, m)
		}
	}
}
