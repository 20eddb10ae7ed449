package state

import (
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// maxTextRows bounds a page of rows that contain free text, so that the page fits into a protocol frame.
const maxTextRows = 200

// Applications returns a page of a conversation's pending or decided join requests. The reader needs [MayApprove].
func (s Groups) Applications(r Reader, decided bool, p Paging) (page []Application, more bool, err error) {
	p.Limit = min(p.Limit, maxTextRows)
	err = s.read(r, func(c conversationView, _ *Access) kernel.Refusal {
		if refusal := c.permitted(r.User, MayApprove); refusal != kernel.None {
			return refusal
		}
		scanAfter(c.v, applicantKey(c.scope, decided, ""), p.After, func(user wire.UserID, value []byte) bool {
			a := Application{User: user}
			return readRow(c.v, value, &a) && appendToPage(&page, &more, p, a)
		})
		return kernel.None
	})
	return page, more, err
}

// Approvals lists the conversations in which join requests wait for a user's decision. The list is read from the user's
// own slot, so it can lag behind the conversations.
type Approvals struct {
	Conversations []wire.ConversationID // sorted by id
	Read          int64                 // the user has seen the requests up to this time, in milliseconds since 1970
}

// Approvals returns a user's [Approvals].
func (s Groups) Approvals(app wire.AppID, user wire.UserID) (a Approvals, err error) {
	v, err := s.View()
	if err != nil {
		return a, err
	}
	sc := userScope(app, user)
	scanAfter(v, listKey(sc, listJoinRequests, ""), "", func(id wire.ConversationID, _ []byte) bool {
		a.Conversations = append(a.Conversations, id)
		return true
	})
	a.Conversations, a.Read = slices.Clip(a.Conversations), loadRequestsRead(v, sc).Join
	return a, v.Close()
}
