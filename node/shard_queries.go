package node

import (
	"context"

	"golang.org/x/sync/semaphore"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/chat"
	"github.com/quorate/quorate/node/internal/attachments"
	"github.com/quorate/quorate/node/internal/audit"
	"github.com/quorate/quorate/node/internal/operations"
	"github.com/quorate/quorate/node/internal/peer"
	"github.com/quorate/quorate/node/internal/presence"
	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/node/internal/query"
	"github.com/quorate/quorate/node/internal/replicas"
	"github.com/quorate/quorate/node/internal/search"
	"github.com/quorate/quorate/node/internal/sessions"
	"github.com/quorate/quorate/node/internal/shardclient"
	"github.com/quorate/quorate/node/people"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// queryHandler answers one kind of query from a local replica. The query's request is without its kind.
type queryHandler func(context.Context, *replicas.Replica, route.Query) ([]byte, error)

// So many chat list queries run at once. It is more than the processors, because some wait for the disk.
const (
	minChatQueries          = 8
	chatQueriesPerProcessor = 4
)

// queryTable returns every kind of query to a shard, with its rules and its handler.
func (n *Node) queryTable() *query.Table[*replicas.Replica] {
	chats := query.Rules{Edges: true, Running: semaphore.NewWeighted(int64(max(minChatQueries, chatQueriesPerProcessor*n.env.Processors)))}
	return query.NewTable(
		query.Handle(chat.GeneralQuery, chats, fromChats(chat.Source.General)),
		query.Handle(chat.ListQuery, chats, fromChats(chat.Source.List)),
		query.Handle(chat.PreviewsQuery, chats, fromChats(chat.Source.Previews)),
		query.Handle(chat.MessagesQuery, chats, fromChats(chat.Source.Messages)),
		query.Handle(chat.PersonsQuery, chats, fromChats(chat.Source.Persons)),
		query.Handle(chat.ContactsQuery, chats, fromChats(chat.Source.Contacts)),
	)
}

// fromChats adapts a handler of package chat.
func fromChats[Request, Response any](answer func(chat.Source, context.Context, query.Header, Request) (Response, error)) func(context.Context, *replicas.Replica, query.Header, Request) (Response, error) {
	return func(ctx context.Context, r *replicas.Replica, h query.Header, request Request) (Response, error) {
		return answer(chat.Source{State: r.State, FanOut: r.FanOut}, ctx, h, request)
	}
}

// fromState adapts a handler that reads only the replica's state.
func fromState[Request, Response any](answer func(*state.State, query.Header, Request) (Response, error)) func(context.Context, *replicas.Replica, query.Header, Request) (Response, error) {
	return func(_ context.Context, r *replicas.Replica, h query.Header, request Request) (Response, error) {
		return answer(r.State, h, request)
	}
}

// shardQueries returns the function with which the router answers queries from this node's replicas.
func (n *Node) shardQueries() func(context.Context, wire.ShardID, route.Query) ([]byte, bool, error) {
	loginAttempts := people.NewCounter(n.env.Wall.Millis)
	table := n.queryTable()
	handlers := map[byte]queryHandler{
		peer.QueryUser: func(_ context.Context, r *replicas.Replica, q route.Query) ([]byte, error) {
			return sessions.AnswerUser(r.State, q.App, q.User, string(q.Request))
		},
		peer.QueryUserDevices: func(_ context.Context, r *replicas.Replica, q route.Query) ([]byte, error) {
			return sessions.AnswerUserDevices(r.State, q.App, q.User, string(q.Request))
		},
		peer.QueryJSON: func(ctx context.Context, r *replicas.Replica, q route.Query) ([]byte, error) {
			return shardclient.ServeJSON(ctx, ask.Source{State: r.State, Columns: r.Columns, Objects: r.Objects, Hooks: r.Hooks}, q)
		},
		peer.QueryFiles: func(_ context.Context, r *replicas.Replica, q route.Query) ([]byte, error) {
			return attachments.Answer(r.State, q)
		},
		peer.QueryPresence: func(_ context.Context, r *replicas.Replica, q route.Query) ([]byte, error) {
			return presence.Answer(r, q.App, q.Request)
		},
		peer.QueryViewers: func(_ context.Context, r *replicas.Replica, q route.Query) ([]byte, error) {
			return operations.ExecuteViewers(r.State, r.Hub, q, n.env.Wall.Millis())
		},
		peer.QueryLoginAttempts: func(_ context.Context, _ *replicas.Replica, q route.Query) ([]byte, error) {
			return loginAttempts.Answer(q.Request)
		},
		peer.QueryAudit: limitQueries(1, func(r *replicas.Replica, q route.Query) ([]byte, error) {
			return audit.Answer(r.State, q.Request)
		}),
		// Searches leave half of the processors to everything else.
		peer.QuerySearch: limitQueries(max(1, n.env.Processors/2), func(r *replicas.Replica, q route.Query) ([]byte, error) {
			return search.Execute(r.State, r.Search, q.App, q.User, q.Request)
		}),
	}
	return func(ctx context.Context, id wire.ShardID, q route.Query) ([]byte, bool, error) {
		r := n.shards.Get(id)
		if r == nil || !r.Slots.Contains(q.Slot) {
			return nil, false, wire.Errorf(wire.CodeStaleRoute, "", "no replica of shard %d here", id)
		}
		if q.AtLeast > 0 && n.disk.Full() && !r.Raft.IsLeader() { // it may have missed deletions and removals for a long time
			return nil, false, replicas.NotLeader(r)
		}
		if len(q.Request) == 0 || q.Request[0] != peer.QueryNative && handlers[q.Request[0]] == nil {
			response, enough, err := table.Serve(ctx, r, q)
			return response, enough, protocol.FromRefusal("", err)
		}
		response, enough, err := answerQuery(ctx, handlers, r, q)
		if r.Ended() { // its rows may have been deleted during the query
			return nil, false, replicas.ErrReshaped
		}
		return response, enough, err
	}
}

// limitQueries runs at most limit queries at once. The others wait here instead of in the scheduler,
// where hundreds of them would delay Raft's heartbeats until the node lost its leaderships.
func limitQueries(limit int, answer func(*replicas.Replica, route.Query) ([]byte, error)) queryHandler {
	running := semaphore.NewWeighted(int64(limit))
	return func(ctx context.Context, r *replicas.Replica, q route.Query) ([]byte, error) {
		if err := running.Acquire(ctx, 1); err != nil {
			return nil, &wire.Error{Code: wire.CodeUnavailable, Text: "the node is busy with other queries", Err: err}
		}
		defer running.Release(1)
		if r.Ended() { // a view would wait for rows that are gone
			return nil, replicas.ErrReshaped
		}
		return answer(r, q)
	}
}

// answerQuery runs the handler of a query's kind. Enough is false if the replica is behind
// q.AtLeast, which only native queries use.
func answerQuery(ctx context.Context, handlers map[byte]queryHandler, r *replicas.Replica, q route.Query) (response []byte, enough bool, err error) {
	if len(q.Request) == 0 {
		return nil, true, wire.Errorf(wire.CodeInvalid, "", "query without a request")
	}
	kind := q.Request[0]
	q.Request = q.Request[1:]
	if kind == peer.QueryNative {
		return operations.Execute(r.State, q.App, q.User, q.Request, q.AtLeast)
	}
	if handlers[kind] == nil {
		return nil, true, wire.Errorf(wire.CodeInvalid, "", "query of an unknown kind")
	}
	response, err = handlers[kind](ctx, r, q)
	return response, true, err
}
