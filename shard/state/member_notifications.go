package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// Quiet says which members want no push notifications of a conversation. A user
// says it for himself only. Nobody is told, but the conversation was updated.
type Quiet struct {
	Conversation wire.ConversationID
	Users        []wire.UserID // at most 500
	Off          bool          // they want them again
}

func (*Quiet) Kind() kernel.Kind { return kindQuiet }

func (c *Quiet) Subject() kernel.Subject { return ofConversation(c.Conversation) }

func (c *Quiet) Append(b []byte) []byte {
	return bin.AppendBool(kernel.AppendIDs(bin.AppendString(b, c.Conversation), c.Users), c.Off)
}

func (c *Quiet) Decode(in *bin.Reader) {
	c.Conversation = kernel.ReadID[wire.ConversationID](in)
	c.Users = kernel.ReadIDs[wire.UserID](in, kernel.MaxListed)
	c.Off = in.Bool()
}

func (c *Quiet) apply(t *txn, h *kernel.Header) kernel.Result {
	conv := t.conversation(conversationScope(h.App, c.Conversation))
	users := distinct(c.Users)
	if r := checkUsers(conv, t.Stamp, users); r.Refusal != kernel.None {
		return r
	}
	if h.Actor != "" && (len(users) != 1 || users[0] != h.Actor) {
		return kernel.Refuse(kernel.Forbidden, "a user is quiet for himself only")
	}
	result := kernel.Result{Conversation: c.Conversation, Timestamp: conv.info.Updated}
	if !conv.info.Policy.Members {
		if t.AtLevel(11) && h.Actor != "" && conv.banned(t, h.Actor) {
			return kernel.Refuse(kernel.Banned, "")
		}
		result.Existed = true
		return result // nobody gets push notifications of it
	}
	for _, u := range users {
		switch m := t.member(conv.scope, u); {
		case m.User == "":
			result.Users = append(result.Users, kernel.UserResult{User: u, Refusal: kernel.NotMember})
		case m.Quiet == c.Off, conv.isTopic(): // there it also overrides the community's setting
			roster{conv, t}.notify(m, !c.Off, false)
			result.Count++
		}
	}
	if len(users) == 1 && len(result.Users) == 1 {
		return kernel.Refuse(kernel.NotMember, "")
	}
	if result.Count > 0 {
		result.Timestamp = conv.update(t)
	}
	return result
}

// Notify says how the actor wants to hear of a conversation. What came while they ignored
// it counts as read.
type Notify struct {
	Conversation wire.ConversationID
	Quiet        bool // no push notifications
	Ignore       bool // and the chat stands still
}

func (*Notify) Kind() kernel.Kind         { return kindNotify }
func (c *Notify) Subject() kernel.Subject { return ofConversation(c.Conversation) }
func (c *Notify) Append(b []byte) []byte  { return appendForm(b, c) }
func (c *Notify) Decode(in *bin.Reader)   { readForm(in, c) }
func (c *Notify) fields(f *form)          { f.of(&c.Conversation, &c.Quiet, &c.Ignore) }

func (c *Notify) apply(t *txn, _ *kernel.Header) kernel.Result {
	conv, m, r := ownMember(t)
	if r.Refusal != kernel.None {
		return r
	}
	roster{conv, t}.notify(m, c.Quiet || c.Ignore, c.Ignore)
	return kernel.Result{Timestamp: conv.update(t)}
}

func (c roster) notify(m *member, quiet, ignores bool) {
	if c.isTopic() {
		user := m.User
		c.notifyInTopic(user, quiet, ignores)
		listing(c).updateMembers(user)
		return
	}
	if more := m.more(); more.Ignores != ignores {
		more.Ignores, more.IgnoredSeq = ignores, c.head.seq
		m.More = &more
		for _, topic := range c.topics(c.t) { // so that their push notifications are withdrawn too
			topic.tellChanged(c.t)
		}
	}
	c.overrideUndo(ImportedQuiet, m.User)
	m.Quiet = quiet
	c.t.writeMember(c.scope, m)
	listing(c).updateMembers(m.User)
}
