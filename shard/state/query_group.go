package state

import (
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Groups are the queries about who is in a conversation, wants in, or is kept out.
type Groups struct{ *source }

// Reader names a conversation and who reads it; the empty user is the app.
type Reader struct {
	App          wire.AppID
	Conversation wire.ConversationID
	User         wire.UserID
}

// Paging asks for up to Limit of the users after one; empty: from the first.
type Paging struct {
	After wire.UserID
	Limit int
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

// paged adds to a page, or says that there is more.
func paged[T any](page *[]T, more *bool, p Paging, one T) bool {
	if *more = len(*page) >= p.Limit; !*more {
		*page = append(*page, one)
	}
	return !*more
}

// MembersOfRank returns a page of the members with a rank; none: of all.
func (s Groups) MembersOfRank(r Reader, rank Role, p Paging) (page []Member, more bool, err error) {
	err = s.read(r, func(c reading, _ *Access) kernel.Refusal {
		size := 0
		scanAfter(c.v, c.scope.Key(nil, tableMember), p.After, func(user wire.UserID, value []byte) bool {
			m, err := decodeMember(user, value)
			switch {
			case err != nil:
				c.v.Fail(err)
				return false
			case rank != RoleNone && m.Role != rank:
				return true
			}
			if size += len(value); size > pageBytes {
				p.Limit = 0
			}
			return paged(&page, &more, p, m)
		})
		return kernel.None
	})
	return page, more, err
}

// MembersNamed returns those of some users who are members.
func (s Groups) MembersNamed(r Reader, users []wire.UserID) (found []Member, err error) {
	err = s.read(r, func(c reading, _ *Access) kernel.Refusal {
		for _, user := range users {
			if m, ok := loadMember(c.v, c.scope, user); ok {
				found = append(found, m)
			}
		}
		return kernel.None
	})
	return found, err
}

// maxTexts bounds a page of rows with texts of their own, so that it fits a frame.
const maxTexts = 200

// Applications returns a page of the requests to join, to who may decide on them.
func (s Groups) Applications(r Reader, decided bool, p Paging) (page []Application, more bool, err error) {
	p.Limit = min(p.Limit, maxTexts)
	err = s.read(r, func(c reading, _ *Access) kernel.Refusal {
		if refusal := c.permitted(r.User, MayApprove); refusal != kernel.None {
			return refusal
		}
		scanAfter(c.v, applicantKey(c.scope, decided, ""), p.After, func(user wire.UserID, value []byte) bool {
			a := Application{User: user}
			return readRow(c.v, value, &a) && paged(&page, &more, p, a)
		})
		return kernel.None
	})
	return page, more, err
}

// Ban says that a user is kept out.
type Ban struct {
	User         wire.UserID
	Since, Until int64 // milliseconds since 1970; no end: 0
	By           wire.UserID
	Reason       string
}

// Bans returns a page of who is kept out, to who may ban.
func (s Groups) Bans(r Reader, p Paging) (page []Ban, more bool, err error) {
	p.Limit = min(p.Limit, maxTexts)
	err = s.read(r, func(c reading, _ *Access) kernel.Refusal {
		if refusal := c.permitted(r.User, MayBan); refusal != kernel.None {
			return refusal
		}
		scanAfter(c.v, c.scope.Key(nil, tableBanned), p.After, func(user wire.UserID, value []byte) bool {
			row, err := decodeBannedRow(value)
			if err != nil {
				c.v.Fail(err)
				return false
			}
			return row.over(c.v.Now()) || paged(&page, &more, p, Ban{user, row.Since, row.Until, row.By, row.Reason})
		})
		return kernel.None
	})
	return page, more, err
}

// Approvals is where requests to join wait for a user's decision, as far as their own slot knows.
type Approvals struct {
	Conversations []wire.ConversationID // by id
	Read          int64                 // milliseconds since 1970: they have seen what was asked until then
}

// Approvals returns them.
func (s Groups) Approvals(app wire.AppID, user wire.UserID) (a Approvals, err error) {
	v, err := s.View()
	if err != nil {
		return a, err
	}
	sc := userScope(app, user)
	scanAfter(v, deskKey(sc, deskApplied, ""), "", func(id wire.ConversationID, _ []byte) bool {
		a.Conversations = append(a.Conversations, id)
		return true
	})
	a.Conversations, a.Read = slices.Clip(a.Conversations), loadRequestsRead(v, sc).Join
	return a, v.Close()
}
