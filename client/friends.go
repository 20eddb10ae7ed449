package client

import (
	"context"
	"time"

	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// Contact is what the user has to do with another.
type Contact struct {
	Friend         bool // they are in the user's list
	Reverse        bool // the user is in theirs
	Blocked        bool // by the user
	Sent, Received *FriendRequest
	Since          time.Time
	Source         string
	Remark         string
	Lists          []string
	Properties     map[string][]byte // each value is JSON
}

// FriendRequest waits for a decision.
type FriendRequest struct {
	Text, Source string
	Asked        time.Time
	Unread       bool // of a received one: it came after [People.MarkRequestsRead]
}

func contactOf(p *pb.Contact) Contact {
	request := func(r *pb.FriendRequest) *FriendRequest {
		if r == nil {
			return nil
		}
		return &FriendRequest{r.GetText(), r.GetSource(), timeOf(r.GetAskedMillis()), r.GetUnread()}
	}
	return Contact{
		Friend: p.GetFriend(), Reverse: p.GetReverse(), Blocked: p.GetBlocked(), Sent: request(p.GetSent()), Received: request(p.GetReceived()),
		Since: timeOf(p.GetSinceMillis()), Source: p.GetSource(), Remark: p.GetRemark(), Lists: p.GetLists(), Properties: p.GetProperties(),
	}
}

// NewFriend is what goes with a request to be friends.
type NewFriend struct {
	Text   string
	Source string // where the user found them
	OneWay bool   // the user does not enter their list
	Remark string
	List   string // one of the user's lists of friends
}

// AddFriend makes another user a friend, or asks them. If they have asked too, both are friends.
func (p People) AddFriend(ctx context.Context, user wire.UserID, n NewFriend) (Asked, error) {
	return asked(write(ctx, p.link, "", &pb.AddFriend{User: string(user), Text: n.Text, Source: n.Source, OneWay: n.OneWay, Remark: n.Remark, List: n.List}))
}

// Accept accepts a request. One way, they do not enter the user's list.
func (p People) Accept(ctx context.Context, user wire.UserID, oneWay bool) error {
	return onlyError(write(ctx, p.link, "", &pb.DecideFriend{User: string(user), Accept: true, OneWay: oneWay}))
}

// Refuse refuses a request.
func (p People) Refuse(ctx context.Context, user wire.UserID) error {
	return onlyError(write(ctx, p.link, "", &pb.DecideFriend{User: string(user)}))
}

// MarkRequestsRead says that the user has seen the requests so far.
func (p People) MarkRequestsRead(ctx context.Context) error {
	return onlyError(write(ctx, p.link, "", &pb.MarkRequestsRead{Friend: true}))
}

// RemoveFriends ends up to 100 friendships, and takes the user's requests back. One way, the user
// stays in their lists.
func (p People) RemoveFriends(ctx context.Context, oneWay bool, users ...wire.UserID) ([]Refusal, error) {
	return refusals(write(ctx, p.link, "", &pb.RemoveFriends{Users: texts(users), OneWay: oneWay}))
}

// Block ends friendships with up to 100 users, and keeps them from asking, from writing in the
// pair, and from seeing the user's presence.
func (p People) Block(ctx context.Context, users ...wire.UserID) ([]Refusal, error) {
	return refusals(write(ctx, p.link, "", &pb.BlockUsers{Users: texts(users)}))
}

// Unblock undoes that. The friendship does not come back.
func (p People) Unblock(ctx context.Context, users ...wire.UserID) ([]Refusal, error) {
	return refusals(write(ctx, p.link, "", &pb.BlockUsers{Users: texts(users), Unblock: true}))
}

// FriendChange is what to change of what the user keeps about a friend.
type FriendChange struct {
	Remark *string
	Set    map[string][]byte // properties; each value is JSON
	Unset  []string
}

// SetFriend changes that.
func (p People) SetFriend(ctx context.Context, user wire.UserID, c FriendChange) error {
	return onlyError(write(ctx, p.link, "", &pb.SetFriend{User: string(user), Remark: c.Remark, Set: c.Set, Unset: c.Unset}))
}

func (p People) contacts(ctx context.Context, is pb.Relation, list string, page Paging) (Listed[Person], error) {
	resp, err := read(ctx, p.link, &pb.ListContacts{Relation: is, List: list, After: page.After, Limit: limitOf(page.Limit)})
	return listed(resp.GetPeople().GetPeople(), resp.GetPeople().GetNext(), personOf), err
}

// Friends pages through the friends in a list, by id; empty: through all.
func (p People) Friends(ctx context.Context, list string, page Paging) (Listed[Person], error) {
	return p.contacts(ctx, pb.Relation_RELATION_FRIENDS, list, page)
}

// Requests pages through whom the user has asked, and who has asked them.
func (p People) Requests(ctx context.Context, page Paging) (Listed[Person], error) {
	return p.contacts(ctx, pb.Relation_RELATION_REQUESTS, "", page)
}

// Blocked pages through whom the user blocks.
func (p People) Blocked(ctx context.Context, page Paging) (Listed[Person], error) {
	return p.contacts(ctx, pb.Relation_RELATION_BLOCKED, "", page)
}

// Lists returns the handle for the user's lists of friends.
func (p People) Lists() Labels[wire.UserID] {
	return Labels[wire.UserID]{p.link, pb.Shelf_SHELF_FRIEND_LISTS}
}
