package state

import (
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// MaySpeak refuses a user who may not tell a conversation anything now, a
// transient message for example. It is the rule of sends, without a store.
func (s *Queries) MaySpeak(app wire.AppID, id wire.ConversationID, user wire.UserID) error {
	v, err := s.View()
	if err != nil {
		return err
	}
	sc := conversationScope(app, id)
	c := loadConversation(v, sc)
	if r := c.live(v.Now()); r != kernel.None {
		return closeRefused(v, &kernel.RefusedError{Refusal: r})
	}
	var m Member
	var ok bool // the user is a stored member, and so not banned
	if c.info.Policy.Members {
		m, ok = loadMember(v, sc, user)
	} else {
		m = c.visitor(v, user)
	}
	r := c.speech(user, &m, v.Now())
	if !ok {
		r = orBanned(c, v, user, r)
	}
	if r != kernel.None {
		return closeRefused(v, &kernel.RefusedError{Refusal: r})
	}
	if user != "" && c.hasErasedPeer() {
		return closeRefused(v, &kernel.RefusedError{Refusal: kernel.Forbidden, Text: erasedPeerText})
	}
	return v.Close()
}

// visitor is a user as a member, where no members are stored: everybody is one,
// and the creator the owner.
func (c *conversation) visitor(r kernel.Reader, user wire.UserID) Member {
	m := Member{User: user, Role: RoleMember}
	if user == c.info.Creator {
		m.Role = RoleOwner
	}
	if c.head.mutes > 0 {
		var row mutedRow
		row, m.Muted = loadMuted(r, c.scope.Name(nil, tableMuted, string(user)))
		m.MutedUntil = row.Until
	}
	return m
}

// speech refuses an actor with this membership, who may not speak at that time.
func (c *conversation) speech(actor wire.UserID, m *Member, now int64) kernel.Refusal {
	who := c.info.Policy.Speak
	switch {
	case actor == "":
		return kernel.None
	case who != WhoAnyone && m.Role == RoleNone:
		return kernel.NotMember
	case who != WhoAnyone && !c.info.Policy.permits(m, MaySpeak):
		return kernel.Forbidden
	case c.head.flags&headMuted != 0 && m.Role < RoleManager, m.mutedForEver():
		return kernel.Muted
	case m.mutedAt(now):
		return kernel.MutedForNow
	default:
		return kernel.None
	}
}

// orBanned is a refusal of a user who is no stored member; that he is banned says
// more than all others.
func orBanned(c *conversation, r kernel.Reader, user wire.UserID, refusal kernel.Refusal) kernel.Refusal {
	if user != "" && c.banned(r, user) {
		return kernel.Banned
	}
	return refusal
}

// touchable finds a message to which the actor may add something, or refuses. Who may only
// listen may, but not who is muted.
func touchable(t *txn, id wire.ConversationID, message wire.MessageID, rules PairRules) (*conversation, *Message, kernel.Result) {
	conv, m, r := changeable(t, t.Header, id, message)
	if r != kernel.None {
		return nil, nil, kernel.Refuse(r, "")
	}
	if r := conv.mayTouch(t, m, rules); r.Refusal != kernel.None {
		return nil, nil, r
	}
	return conv, m, kernel.Result{}
}

// mayTouch refuses an actor who may not add anything to a message that was found.
func (c *conversation) mayTouch(t *txn, m *Message, rules PairRules) kernel.Result {
	if m.Recalled {
		return kernel.Refuse(kernel.Gone, "the message was recalled")
	}
	actor := t.Header.Actor
	if r := c.speechOf(t, actor); r != kernel.None && (r != kernel.Forbidden || t.member(c.scope, actor).mutedAt(t.Stamp)) {
		return kernel.Refuse(r, "may not speak here")
	}
	if r, silent := estranged(t, c.scope, actor, rules); r != kernel.None && (!silent || !m.Is(TraitDropped)) {
		return kernel.Refuse(r, "")
	}
	return kernel.Result{}
}

// maySend refuses an actor who may not send into the conversation now.
func (c *conversation) maySend(t *txn, actor wire.UserID) kernel.Refusal {
	if !c.info.Policy.Store {
		return kernel.Invalid
	}
	return c.speechOf(t, actor)
}

// speechOf refuses an actor who may not say anything here now, stored or not.
func (c *conversation) speechOf(t *txn, actor wire.UserID) kernel.Refusal {
	switch {
	case actor == "", mutant.On(mutant.CheckAtEdgeOnly): // a planted bug, see package mutant
		return kernel.None
	case !c.info.Policy.Members:
		m := c.visitor(t, actor)
		return orBanned(c, t, actor, c.speech(actor, &m, t.Stamp))
	}
	m := &t.member(c.scope, actor).Member
	r := c.speech(actor, m, t.Stamp)
	if m.User == "" {
		return orBanned(c, t, actor, r)
	}
	if r == kernel.None && c.hasErasedPeer() && t.AtLevel(erasedPeerLevel) {
		return kernel.Forbidden
	}
	return r
}
