package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// Bond is what a user knows of how they stand with another: not whether they are blocked.
type Bond struct {
	Tie
	Reverse bool           `json:",omitempty"` // they are in the other's list
	Asked   *FriendRequest `json:",omitempty"` // by the other
}

func (b *Bond) fields(f *form) {
	f.of(&b.Tie, &b.Reverse)
	maybe(f, &b.Asked)
}

// Contact is what a user's slot was told of a bond, and what they keep about the other.
type Contact struct {
	User    wire.UserID // the other; in the key
	Version uint64
	Bond
	Remark     string     `json:",omitempty"`
	Labels     []uint32   `json:",omitempty"`
	Properties []Property `json:",omitempty"`
}

func (c *Contact) fields(f *form) {
	f.of(&c.Version, &c.Bond, &c.Remark, &c.Properties)
	several(f, &c.Labels)
}

func loadContact(r kernel.Reader, s kernel.Scope, other wire.UserID) Contact {
	var k keyBuffer
	c := Contact{User: other}
	contactPool.load(r, appendListKey(k[:0], s, listContact, other), &c)
	return c
}

// wanted tells whether the other is a friend, or was asked to be one.
func (c *Contact) wanted() bool { return c.Friend || c.Asks != nil }

// Relation is a set of what a user is told of a contact. Its bits are durable.
type Relation uint64

// The relations.
const (
	RelationFriend Relation = 1 << iota
	RelationBlocked
	RelationSent
	RelationReceived
)

// Relation returns what the contact is to the user.
func (b *Bond) Relation() (r Relation) {
	for i, is := range [...]bool{b.Friend, b.Blocks, b.Asks != nil, b.Asked != nil} {
		if is {
			r |= 1 << i
		}
	}
	return r
}

// takeBond takes, for a user, how they stand with another.
func takeBond(t *txn, o *kernel.OutboxRow) bool {
	u := t.user(o.App, o.User)
	c := loadContact(t, u.scope, o.By)
	var now Bond
	if o.Version <= c.Version || decodeRow(o.Body, &now) != nil {
		return false
	}
	was := c.Relation()
	if c.Version, c.Bond = o.Version, now; !c.wanted() {
		if c.Remark != "" && t.AtLevel(fanOutLevel) {
			remarkChanged(t, u.scope, c.User)
		}
		c.Remark, c.Labels, c.Properties = "", nil, nil
	}
	if c.Blocks && was&RelationBlocked == 0 {
		stopCallsOf(t, u.scope, c.User)
	}
	writeContact(t, u, &c, c.Relation() != was)
	return true
}

// remarkChanged notifies the user's chat list, because a remark is the title of the direct chat.
func remarkChanged(t *txn, s kernel.Scope, other wire.UserID) {
	if d, ok := loadChatList(t, s); ok {
		d.close(t, PairOf(wire.UserID(s.Root), other))
	}
}

func writeContact(t *txn, u *user, c *Contact, tell bool) (offset wire.Offset) {
	t.Put(listKey(u.scope, listContact, c.User), encodeRow(c))
	changeCard(t, u.scope, func(*Card) {}) // who sees the user's presence may be another now
	if !tell {
		return 0
	}
	e := &Entry{Kind: EntryContact, Users: []wire.UserID{c.User}, Login: uint64(c.Relation())}
	if c.Asked != nil {
		e.Reason = c.Asked.Text
	}
	return u.tell(t, e)
}

// SetFriend changes what a user keeps about a friend, or about whom they have asked to be one.
type SetFriend struct {
	User, Other wire.UserID
	Remark      *string
	Properties  PropertyChange
}

func (*SetFriend) Kind() kernel.Kind         { return kindSetFriend }
func (c *SetFriend) Subject() kernel.Subject { return ofUser(c.User) }
func (c *SetFriend) Append(b []byte) []byte  { return appendForm(b, c) }
func (c *SetFriend) Decode(in *bin.Reader)   { readForm(in, c) }
func (c *SetFriend) fields(f *form)          { f.of(&c.User, &c.Other, &c.Remark, &c.Properties) }

func (c *SetFriend) apply(t *txn, h *kernel.Header) kernel.Result {
	contact := loadContact(t, t.Scope, c.Other)
	if !contact.wanted() {
		return kernel.Refuse(kernel.NotFound, "the user is no friend")
	}
	var fits bool
	contact.Properties, fits = c.Properties.of(contact.Properties, maxMemberProperties)
	if !fits || !setText(&contact.Remark, c.Remark, MaxPersonName) {
		return kernel.Refuse(kernel.Limit, "want a remark of at most 256 bytes, and properties of 2 KiB")
	}
	if c.Remark != nil {
		remarkChanged(t, t.Scope, c.Other)
	}
	return kernel.Result{Offset: writeContact(t, t.user(h.App, c.User), &contact, true)}
}
