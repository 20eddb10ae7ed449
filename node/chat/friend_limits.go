package chat

import (
	"context"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Limits on a user's contacts. They are checked in the user's slot before the change is applied in the direct chat's
// slot, so concurrent requests can exceed them slightly.
const (
	maxFriends  = 3000 // including outgoing requests
	maxRequests = 1000 // incoming requests that await the user's decision
	maxBlocked  = 3000
)

// checkContactLimit returns an error if adding other would exceed the user's limit for a relation.
func checkContactLimit(ctx context.Context, c Client, user, other wire.UserID, relation state.Relation) error {
	limit, what := maxFriends, "friends"
	switch relation {
	case state.RelationReceived:
		limit, what = maxRequests, "requests"
	case state.RelationBlocked:
		limit, what = maxBlocked, "blocked users"
	default:
		relation |= state.RelationSent
	}
	c.User = user
	own, err := contacts(ctx, c, &state.ContactQuery{Named: []wire.UserID{other}, Relation: relation, Count: true})
	if err == nil && own.Count >= limit && own.Named[0].Relation()&relation == 0 {
		err = wire.Errorf(wire.CodeLimit, "", "%s has %d %s, which is the limit", user, limit, what)
	}
	return err
}
