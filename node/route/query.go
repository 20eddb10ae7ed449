package route

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/internal/failfast"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

// Query is a request that changes nothing.
type Query struct {
	Slot    wire.Slot
	App     wire.AppID
	User    wire.UserID
	Request []byte      // the encoded request
	AtLeast wire.Offset // the answer must know the log up to here; 0: a strong read

	// Typed replaces Request. [Execute] gets it as it is, and it is encoded only for another node.
	Typed TypedRequest
	// Span covers the slots of a request that names several. If they are not all in one shard, the
	// query fails at once with [wire.CodeStaleRoute]. It does not travel: the epoch does.
	Span wire.SlotRange
}

// TypedRequest is a request that has not been encoded.
type TypedRequest interface {
	Encode() ([]byte, error)
}

var errSplit = wire.Errorf(wire.CodeStaleRoute, "", "the ids of the query are no longer in one shard")

// Query answers from the node's own replica when that has applied the asked
// offset, and else at the leader. The error is a *wire.Error. It gives up when
// ctx is done.
func (r *Router) Query(ctx context.Context, q Query) ([]byte, error) {
	defer func(began time.Time) { r.queries.Record(time.Since(began)) }(time.Now())
	for pauses := 0; ; pauses++ {
		answer, err := r.query(ctx, q, pauses)
		if err == nil {
			return answer, nil
		}
		if errors.Is(err, errSplit) {
			return nil, err
		}
		switch err.Code {
		case wire.CodeNotLeader, wire.CodeUnavailable, wire.CodeStaleRoute, wire.CodeClosed:
		default:
			return nil, err
		}
		if lost := failfast.Shard(ctx, q.Slot); lost != nil {
			return nil, lost
		}
		if clock.Sleep(ctx, backoff.Jitter(r.opts.retryDelay(pauses))) != nil {
			return nil, &wire.Error{Code: wire.CodeUnavailable, Text: "try again: " + err.Text, Err: ctx.Err()}
		}
	}
}

func (r *Router) query(ctx context.Context, q Query, pauses int) ([]byte, *wire.Error) {
	route, ok := r.routes(q.Slot)
	if !ok {
		return nil, wire.Errorf(wire.CodeUnavailable, "", "the slot map is not known yet")
	}
	if err := r.checkSpan(route, q.Span); err != nil {
		return nil, err
	}
	if mutant.On(mutant.EarlyFollower) && q.AtLeast > 0 { // a planted bug, see package mutant
		q.AtLeast = 1
	}
	if q.AtLeast > 0 && r.local(route.Shard) != nil {
		if answer, enough, err := r.execute(ctx, route.Shard, q); enough {
			return answer, failure(err)
		}
	}
	to := r.leader(route, pauses)
	answer, err := r.ask(ctx, to, route, q)
	if err != nil {
		if next, ok := r.Redirected(route.Shard, to, err); ok {
			answer, err = r.ask(ctx, next, route, q)
		} else if err.Code == wire.CodeStaleRoute {
			r.hints.CompareAndDelete(route.Shard, to)
		}
	}
	return answer, err
}

// checkSpan fails unless the shard of a route has all slots of a span in the route's epoch. A replica
// that has lost slots since then refuses that epoch.
func (r *Router) checkSpan(route cluster.Route, span wire.SlotRange) *wire.Error {
	if span.First == span.Last {
		return nil
	}
	for _, slot := range []wire.Slot{span.First, span.Last} {
		if owner, _ := r.routes(slot); owner.Shard != route.Shard || owner.Since != route.Since {
			return errSplit
		}
	}
	return nil
}

func (r *Router) ask(ctx context.Context, to wire.NodeID, route cluster.Route, q Query) ([]byte, *wire.Error) {
	m := query{shard: route.Shard, epoch: route.Epoch, strong: q.AtLeast == 0, Query: q}
	if to == r.self {
		answer, err := r.answer(ctx, m)
		return answer, failure(err)
	}
	if q.Typed != nil {
		var err error
		if m.Request, err = q.Typed.Encode(); err != nil {
			return nil, failure(err)
		}
	}
	if deadline, ok := ctx.Deadline(); ok {
		m.within = min(max(time.Until(deadline), time.Millisecond), maxWithin*time.Millisecond)
	}
	answer, err := r.calls.Call(ctx, to, MethodQuery, m.encode())
	return answer, failure(err)
}

// answer answers a query at this node's replica.
func (r *Router) answer(ctx context.Context, q query) ([]byte, error) {
	replica, refused := r.holds(q.shard, q.Slot, q.epoch)
	if refused != nil {
		return nil, refused
	}
	if !q.strong {
		if answer, enough, err := r.execute(ctx, q.shard, q.Query); enough {
			return answer, err
		}
	}
	if _, err := replica.StrongRead(ctx); err != nil {
		return nil, err
	}
	answer, enough, err := r.execute(ctx, q.shard, q.Query)
	if r.local(q.shard) != replica {
		return nil, wire.Errorf(wire.CodeStaleRoute, "", "the replica of shard %d has ended here", q.shard)
	}
	if err == nil && !enough {
		// The asker has seen more than the leader has: its position is from
		// another life of the log, or made up.
		return nil, wire.Errorf(wire.CodeStartOver, "", "offset %d is not in the log", q.AtLeast)
	}
	return answer, err
}

// holds returns this node's replica of a shard, if that owns the slot, and has the slots
// that it had in the asker's epoch.
func (r *Router) holds(s wire.ShardID, slot wire.Slot, epoch uint64) (Replica, *wire.Error) {
	route, ok := r.routes(slot)
	if !ok || route.Shard != s || epoch < route.Since && !mutant.On(mutant.StaleRoute) { // a planted bug, see package mutant
		return nil, wire.Errorf(wire.CodeStaleRoute, "", "slot %d is not shard %d's", slot, s)
	}
	replica := r.local(s)
	if replica == nil {
		return nil, wire.Errorf(wire.CodeStaleRoute, "", "no replica of shard %d here", s)
	}
	return replica, nil
}
