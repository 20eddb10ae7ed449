package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// BlockedPage is a page of the users who are banned from a conversation, ordered by id.
type BlockedPage struct {
	Users []wire.UserID
	More  bool // there are more after the last one
}

// Blocked returns a page of the users who are banned from a conversation. The page starts after the given user id.
func (s *Listings) Blocked(app wire.AppID, id wire.ConversationID, after wire.UserID, limit int) (BlockedPage, error) {
	var page BlockedPage
	err := s.usersIn(usersQuery{app, id, tableBanned, after}, func(_ *kernel.View, user wire.UserID, _ []byte) bool {
		if len(page.Users) == limit {
			page.More = true
			return false
		}
		page.Users = append(page.Users, user)
		return true
	})
	return page, err
}

// IsBlocked returns the subset of users who are banned from the conversation.
func (s *Listings) IsBlocked(app wire.AppID, id wire.ConversationID, users []wire.UserID) ([]wire.UserID, error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	c := loadConversation(v, conversationScope(app, id))
	if r := c.live(v.Now()); r != kernel.None {
		return nil, closeRefused(v, &kernel.RefusedError{Refusal: r})
	}
	var blocked []wire.UserID
	for _, u := range users {
		if c.banned(v, u) {
			blocked = append(blocked, u)
		}
	}
	return blocked, v.Close()
}

// MutedMember is a user who may not speak in a conversation.
type MutedMember struct {
	User  wire.UserID
	Until int64 // milliseconds since 1970; 0: permanent
}

// MutedPage is a page of a conversation's muted users, ordered by id.
type MutedPage struct {
	Members []MutedMember
	More    bool // there are more after the last one
}

// MutedMembers returns a page of the users who are currently muted. The page starts after the given user id. Former
// members are left out, except in a topic (a sub-conversation of a community). For a topic, the page lists all mutes
// that were set in that topic.
func (s *Listings) MutedMembers(app wire.AppID, id wire.ConversationID, after wire.UserID, limit int) (MutedPage, error) {
	var page MutedPage
	note := func(user wire.UserID, until int64) bool {
		if len(page.Members) == limit {
			page.More = true
			return false
		}
		page.Members = append(page.Members, MutedMember{User: user, Until: until})
		return true
	}
	conv, err := (&Queries{source: s.source}).Conversation(app, id)
	if err != nil {
		return page, err
	}
	if !conv.Policy.Members || id.Community() != "" {
		err = s.usersIn(usersQuery{app, id, tableMuted, after}, func(v *kernel.View, user wire.UserID, row []byte) bool {
			m, err := decodeMutedRow(row)
			if err != nil {
				v.Fail(err)
				return false
			}
			return !m.mutedAt(v.Now()) || note(user, m.Until)
		})
		return page, err
	}
	err = s.usersIn(usersQuery{app, id, tableMember, after}, func(v *kernel.View, user wire.UserID, row []byte) bool {
		m, err := decodeMember(user, row)
		if err != nil {
			v.Fail(err)
			return false
		}
		return !m.mutedAt(v.Now()) || note(user, m.MutedUntil)
	})
	return page, err
}

// usersQuery selects a conversation's rows from a table that is keyed by user.
type usersQuery struct {
	app   wire.AppID
	id    wire.ConversationID
	table byte
	after wire.UserID
}

// usersIn calls f with the selected rows, ordered by user id, until f returns false.
func (s *Listings) usersIn(q usersQuery, f func(v *kernel.View, user wire.UserID, row []byte) bool) error {
	v, err := s.View()
	if err != nil {
		return err
	}
	sc := conversationScope(q.app, q.id)
	if r := loadConversation(v, sc).live(v.Now()); r != kernel.None {
		return closeRefused(v, &kernel.RefusedError{Refusal: r})
	}
	prefix := sc.Key(nil, q.table)
	lo := prefix
	if q.after != "" {
		lo = append(sc.Name(nil, q.table, string(q.after)), 0)
	}
	v.Scan(lo, kernel.PrefixEnd(prefix), func(key, value []byte) bool {
		return f(v, wire.UserID(bytes.Clone(key[len(prefix):])), value)
	})
	return v.Close()
}

// Ban is a user's ban from a conversation.
type Ban struct {
	User         wire.UserID
	Since, Until int64 // milliseconds since 1970; Until is 0 for a permanent ban
	By           wire.UserID
	Reason       string
}

// Bans returns a page of the bans that are in force. The reader needs [MayBan].
func (s Groups) Bans(r Reader, p Paging) (page []Ban, more bool, err error) {
	p.Limit = min(p.Limit, maxTextRows)
	err = s.read(r, func(c conversationView, _ *Access) kernel.Refusal {
		if refusal := c.permitted(r.User, MayBan); refusal != kernel.None {
			return refusal
		}
		scanAfter(c.v, c.scope.Key(nil, tableBanned), p.After, func(user wire.UserID, value []byte) bool {
			row, err := decodeBannedRow(value)
			if err != nil {
				c.v.Fail(err)
				return false
			}
			return row.expired(c.v.Now()) || appendToPage(&page, &more, p, Ban{user, row.Since, row.Until, row.By, row.Reason})
		})
		return kernel.None
	})
	return page, more, err
}
