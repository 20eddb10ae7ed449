package state

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

const (
	// maxListedCalls bounds a list of calls, so that the list fits into a protocol frame even if all of the calls are
	// large.
	maxListedCalls = 25
	// maxCallConversations is the most conversations with ringing calls that are scanned for one user.
	maxCallConversations = 10_000
)

// Calls has the queries about voice and video calls.
type Calls struct{ *source }

// readableBy reports whether a member is allowed to see a call. The member must take part in the call, or have access
// to the part of the conversation's log in which the call began.
func (c *Call) readableBy(user wire.UserID, a *Access) bool {
	return c != nil && decide(notifiable{call: c}, &recipientState{user: user, first: a.First}).visible
}

func (s Calls) withCall(r Reader, id string, query func(conversationView, *Call) kernel.Refusal) error {
	return s.read(r, func(c conversationView, a *Access) kernel.Refusal {
		if call := loadCall(c.v, c.scope, id); call.readableBy(r.User, a) {
			return query(c, call)
		}
		return kernel.NotFound
	})
}

// Get returns a call.
func (s Calls) Get(r Reader, id string) (found *Call, err error) {
	err = s.withCall(r, id, func(_ conversationView, call *Call) kernel.Refusal {
		found = call
		return kernel.None
	})
	return found, err
}

// Ringing returns a conversation's newest ringing calls: see [NewestCalls]. If onlyOwn is set, it returns only the
// reader's incoming and outgoing calls.
func (s Calls) Ringing(r Reader, onlyOwn bool) (calls []*Call, err error) {
	err = s.read(r, func(c conversationView, a *Access) kernel.Refusal {
		calls = slices.DeleteFunc(ringingCalls(c.v, c.scope), func(call *Call) bool {
			return call.OnlineOnly || !call.readableBy(r.User, a) || onlyOwn && !call.involves(r.User)
		})
		return kernel.None
	})
	return NewestCalls(calls), err
}

// NewestCalls sorts calls, newest first, and keeps at most maxListedCalls.
func NewestCalls(calls []*Call) []*Call {
	slices.SortStableFunc(calls, func(a, b *Call) int {
		return cmp.Or(cmp.Compare(b.Started, a.Started), cmp.Compare(b.Offset, a.Offset))
	})
	return calls[:min(len(calls), maxListedCalls)]
}

// Conversations returns up to maxListedCalls conversations in which a user might have a ringing call. The conversation
// whose ringing expires last comes first.
func (s Calls) Conversations(app wire.AppID, user wire.UserID) ([]wire.ConversationID, error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	var ids []wire.ConversationID
	expires := map[wire.ConversationID]int64{}
	scanAfter(v, userScope(app, user).Key(nil, tableUserCalls), "", func(id wire.ConversationID, value []byte) bool {
		var row userCalls
		ok := readRow(v, value, &row)
		ids, expires[id] = append(ids, id), row.Expires
		return ok && len(ids) < maxCallConversations
	})
	slices.SortStableFunc(ids, func(a, b wire.ConversationID) int { return cmp.Compare(expires[b], expires[a]) })
	return ids[:min(len(ids), maxListedCalls)], v.Close()
}

// MayJoin refuses a reader who is not allowed to join a call's media room. It also reports whether the reader is
// allowed to speak there.
func (s Calls) MayJoin(r Reader, id string, rules PairRules) (speaks bool, err error) {
	err = s.withCall(r, id, func(c conversationView, call *Call) kernel.Refusal {
		switch {
		case r.User != call.Caller && call.stateOf(r.User) != CallAccepted:
			return kernel.Forbidden
		case !call.hasInviteeIn(CallRinging) && !call.hasInviteeIn(CallAccepted):
			return kernel.Gone
		}
		m, _ := loadMember(c.v, c.scope, r.User)
		speaks = c.checkSpeaker(r.User, &m, c.v.Now()) == kernel.None
		return call.blockRefusal(c.v, c.scope, r.User, rules)
	})
	return speaks, err
}

// ToPush returns a call, and the invitees whose phones should ring now.
func (s Calls) ToPush(app wire.AppID, ref CallRef) (found *Call, users []wire.UserID, err error) {
	err = s.withCall(Reader{App: app, Conversation: ref.Conversation}, ref.ID, func(c conversationView, call *Call) kernel.Refusal {
		found = call
		barred := c.isBarred(c.v, call.Caller)
		users = slices.DeleteFunc(call.Users(CallRinging), func(user wire.UserID) bool {
			m, ok := loadMember(c.v, c.scope, user)
			recipient := m.recipientState()
			recipient.barred = barred
			return !ok || !decide(notifiable{call: call}, &recipient).pushed
		})
		return kernel.None
	})
	return found, users, err
}
