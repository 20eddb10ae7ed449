package search

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/node/chat"
	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

const (
	defaultLimit = 20

	// A request returns what it has after the round of queries in which maxTime passes.
	maxTime = time.Second

	// maxConversations is how many a user can search at once. With more, they must name one.
	maxConversations = 20_000

	conversationsPerQuery = 500
	concurrentQueries     = 4
)

// Client searches for one caller.
type Client struct {
	// Chat names the caller, and reads their lists.
	Chat chat.Client
	// Query runs [Execute] at the leader of a conversation's shard.
	Query func(ctx context.Context, id wire.ConversationID, query []byte) ([]byte, error)
}

func pageLimit(asked uint32) int { return int(min(cmp.Or(asked, defaultLimit), protocol.MaxIDs)) }

// budget bounds the work of one request.
type budget struct {
	steps    int       // that are left
	deadline time.Time // the first step sets it, so that a request always makes progress
}

// step reports whether the request may do another round of queries.
func (b *budget) step() bool {
	now := time.Now()
	if b.deadline.IsZero() {
		b.deadline = now.Add(maxTime)
	}
	b.steps--
	return b.steps >= 0 && now.Before(b.deadline)
}

// conversations returns the named conversation or, if that is empty, all of the user's by id.
func (c Client) conversations(ctx context.Context, named string) (all []wire.ConversationID, _ error) {
	if named != "" {
		return []wire.ConversationID{wire.ConversationID(named)}, nil
	}
	if c.Chat.User == "" {
		return nil, wire.Errorf(wire.CodeInvalid, "", "name a conversation, or search as a user: sign in as one, or name one in the header X-Quorate-User")
	}
	list := &pb.ListConversations{Limit: wire.MaxPageEntries}
	for len(all) < maxConversations {
		resp, err := c.Chat.Host.Query(ctx, c.Chat.Asker, string(c.Chat.User), &pb.Request{Op: &pb.Request_ListConversations{ListConversations: list}})
		if err != nil {
			return nil, err
		}
		for _, m := range resp.GetConversations().GetMemberships() {
			all = append(all, wire.ConversationID(m.GetConversation()))
		}
		if list.After = resp.GetConversations().GetNext(); list.GetAfter() == "" {
			slices.Sort(all)
			return all, nil
		}
	}
	return nil, wire.Errorf(wire.CodeLimit, "", "the user has more than %d conversations: search in one at a time", maxConversations)
}

// part is the conversations of one query to a shard.
type part struct {
	ids  []wire.ConversationID
	next position // where the search of their messages continues
}

// divide splits a part by shard and size.
func (c Client) divide(whole part) (parts []part) {
	for _, shard := range c.Chat.Host.Divide(c.Chat.App, convert[string](whole.ids)) {
		for ids := range slices.Chunk(shard, conversationsPerQuery) {
			parts = append(parts, part{convert[wire.ConversationID](ids), whole.next})
		}
	}
	return parts
}

func convert[To, From ~string](ids []From) []To {
	out := make([]To, len(ids))
	for i, id := range ids {
		out[i] = To(id)
	}
	return out
}

// errMoved is returned if a shard is split during a search. Clients retry by themselves.
var errMoved = wire.Errorf(wire.CodeUnavailable, "", "a shard was split during the search: retry")

// queryEach sends a query for each part, and passes the results to take, one at a time.
func (c Client) queryEach(ctx context.Context, parts []part, query func(*part) shardQuery, take func(*part, *shardResult)) error {
	var mu sync.Mutex
	queries, ctx := errgroup.WithContext(ctx)
	queries.SetLimit(concurrentQueries)
	for i := range parts {
		queries.Go(func() error {
			result, err := c.query(ctx, query(&parts[i]))
			if err == nil {
				mu.Lock()
				defer mu.Unlock()
				take(&parts[i], result)
			}
			return err
		})
	}
	return queries.Wait()
}

func (c Client) query(ctx context.Context, q shardQuery) (*shardResult, error) {
	encoded, err := json.Marshal(q)
	if err == nil {
		encoded, err = c.Query(ctx, q.Conversations[0], encoded)
	}
	if err != nil {
		return nil, err
	}
	result := &shardResult{}
	if err := json.Unmarshal(encoded, result); err != nil {
		return nil, fmt.Errorf("decode the result of a search: %w", err)
	}
	if result.Moved {
		return nil, errMoved
	}
	return result, nil
}
