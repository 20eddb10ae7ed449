package state

import (
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// How a user's chats are in order though a send touches no member's rows.
//
// A listed conversation is cold or warm. Of a cold one each member's slot knows when it was
// active last and what is unread, and keeps it in order. The first message warms it: a timer
// tells the members that their rows do not hold any more. When it has been quiet for a while, a
// timer tells them where it has come to rest. So members are told twice for a burst of any
// length, and who reads their list asks only the warm conversations, and those on the page.
//
// The more members, the longer the while, so no conversation causes more than some 20 rows a
// second. A large one stays warm: a user has few of them.
const (
	maxColdMembers   = 500
	coolMillis       = 10_000
	coolMemberMillis = 100
	largeMillis      = 60 * 60 * 1000 // until a large one looks whether it still is
	atOnce           = 1              // is due whatever a leader's clock says
)

// listing is what a conversation tells its members' lists, while a command changes it.
type listing roster

func (h *head) isCold() bool { return h.flags&(headListed|headWarm) == headListed }

func (c listing) quietMillis() int64 { return coolMillis + coolMemberMillis*int64(c.head.members) }

// begin lists a conversation of which its members' slots know nothing yet.
func (c listing) begin(coolsAt int64) {
	c.head.flags |= headListed | headWarm
	c.touch(c.t)
	c.t.SetTimer(coolsAt, timerListing, c.scope.Key(nil, tableHead))
}

// stir warms a cold conversation.
func (c listing) stir() {
	if c.head.isCold() {
		c.head.flags |= headStirring
		c.begin(atOnce)
	}
}

// stirs reports whether an entry warms its conversation. From format level 11 every entry does, so
// that no list can miss a change. The exceptions tell the members that they concern themselves.
func stirs(t *txn, kind EntryKind) bool {
	if t.AtLevel(11) {
		return !kind.IsPrivate() && kind != EntryDestroyed
	}
	return kind == EntryEdited || kind == EntryRecalled || kind == EntryUpdated || kind == EntryPolicy
}

// tell tells members how the chat stands for them.
func (c listing) tell(users ...wire.UserID) {
	if c.head.flags&headListed == 0 {
		return
	}
	version := nextNote(c.t, c.scope)
	for _, user := range users {
		m := c.t.member(c.scope, user)
		n := chatNote{Joined: m.JoinedOffset}
		if c.head.isCold() {
			n.Standing = standingOf(c.t, c.conversation, &m.Member)
		}
		c.t.Note(&kernel.OutboxRow{
			OutboxRef:  kernel.OutboxRef{Kind: OutboxChat, App: c.scope.App, Conversation: c.id(), User: user, Version: version},
			OutboxNote: kernel.OutboxNote{On: c.head.isCold(), Body: encodeRow(&n)},
		})
	}
}

// added tells new members, if the conversation stays cold. Until then they count it as warm.
func (c listing) added(users []wire.UserID) {
	if c.head.members > maxColdMembers {
		c.stir()
	} else if c.head.isCold() {
		c.tell(users...)
	}
}

// allMembers returns the members in order. Those of a direct chat need no scan.
func (c listing) allMembers() []wire.UserID {
	if IsPair(c.id()) && c.head.members == 2 {
		b := loadBond(c.t, c.scope)
		one, other := b.Sides[0].User, b.Sides[1].User
		if one < other && c.t.member(c.scope, one).User != "" && c.t.member(c.scope, other).User != "" {
			return []wire.UserID{one, other}
		}
	}
	return c.someMembers(c.t, int(c.head.members))
}

// chatNote is the body of a row of the kind [OutboxChat].
type chatNote struct {
	Joined wire.Offset // of which of the user's memberships it is
	Standing
}

func (n *chatNote) fields(f *form) { f.of(&n.Joined, &n.Standing) }

// sweepListing tells the members that a conversation is warm, or cold again; a timer named its head.
func sweepListing(t *txn, headKey []byte) kernel.Refusal {
	c := listing{t.conversationAt(headKey), t}
	if c.live(t.Stamp) != kernel.None || c.head.flags&headWarm == 0 {
		return kernel.None
	}
	stirring, due := c.head.flags&headStirring != 0, max(t.unlessFuture(c.lastArrived(t)), t.unlessFuture(c.info.Patched))+c.quietMillis()
	if c.head.members > maxColdMembers {
		due = t.Stamp + largeMillis
	}
	if !stirring && due > t.Stamp {
		t.SetTimer(due, timerListing, headKey)
		return kernel.None
	}
	users := c.allMembers()
	if outboxFull(t, c.conversation, users) {
		return kernel.Backlogged
	}
	c.touch(t)
	if stirring {
		c.head.flags &^= headStirring
		t.SetTimer(max(due, t.Stamp+c.quietMillis()), timerListing, headKey)
	} else {
		c.head.flags &^= headWarm
	}
	if !stirring || !mutant.On(mutant.UnstirredChat) { // a planted bug, see package mutant
		c.tell(users...)
	}
	return kernel.None
}

// Enlist has conversations of one shard tell their members' lists from now on. Those that
// do, and are cold, tell the actor again.
type Enlist struct{ Conversations []wire.ConversationID }

func (*Enlist) Kind() kernel.Kind        { return kindEnlist }
func (c *Enlist) Append(b []byte) []byte { return appendForm(b, c) }
func (c *Enlist) Decode(in *bin.Reader)  { readForm(in, c) }
func (c *Enlist) fields(f *form)         { several(f, &c.Conversations) }

func (c *Enlist) Subject() kernel.Subject {
	if len(c.Conversations) == 0 {
		return kernel.Subject{Slots: true}
	}
	return ofConversation(c.Conversations[0])
}

func (c *Enlist) apply(t *txn, h *kernel.Header) (result kernel.Result) {
	for _, id := range c.Conversations {
		if !t.Owns(wire.SlotOf(h.App, string(id))) {
			return kernel.Refuse(kernel.Moved, "a conversation's slot is another shard's")
		}
	}
	for _, id := range c.Conversations {
		s := conversationScope(h.App, id)
		t.WriteBundlesOf(s.Slot)
		switch conv := (listing{t.conversation(s), t}); {
		case conv.live(t.Stamp) != kernel.None || conv.isTopic() || t.member(s, h.Actor).User == "":
		case conv.head.flags&headListed == 0:
			conv.begin(atOnce)
		case conv.head.isCold():
			conv.tell(h.Actor)
		}
	}
	return result
}
