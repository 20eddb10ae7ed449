package chat

import (
	"context"
	"math"

	"github.com/quorate/quorate/node/native"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

func (c Client) setNotify(ctx context.Context, req *pb.Request) (*pb.Response, error) {
	how := req.GetSetNotify().GetNotify()
	if how < pb.Notify_NOTIFY_ALL || how > pb.Notify_NOTIFY_NOTHING {
		return nil, wire.Errorf(wire.CodeInvalid, "", "say how to notify: all, quiet or nothing")
	}
	ids, err := native.IDs[wire.ConversationID]("conversation", req.GetSetNotify().GetConversations())
	if err != nil {
		return nil, err
	}
	h := native.Elsewhere(c.Asker, req) // else a copy that comes late undoes a later request
	return done(each(ids, func(_ int, id wire.ConversationID) error {
		_, err := c.change(ctx, h, &state.Notify{Conversation: id, Quiet: how == pb.Notify_NOTIFY_QUIET, Ignore: how == pb.Notify_NOTIFY_NOTHING})
		return err
	}))
}

func (c Client) markAllRead(ctx context.Context, req *pb.Request) (*pb.Response, error) {
	scope := filterOf(req.GetMarkAllRead().GetScope())
	scope.Absent = true
	q := &state.DeskQuery{Filter: scope, Limit: math.MaxInt}
	q.Filter.Unread = true
	d, err := desk(ctx, c, q)
	if err != nil {
		return nil, err
	}
	var ids []wire.ConversationID
	for _, row := range append(d.Settled, d.Warm...) {
		if scope.Wants(&row, &d.Labels) {
			ids = append(ids, row.Conversation)
		}
	}
	return done(nil, byShard(c, ids, perQuestion, func(part []wire.ConversationID) error {
		moves := &state.MoveCursors{}
		for _, id := range part {
			moves.Moves = append(moves.Moves, state.CursorMove{Conversation: id, User: c.User, Read: math.MaxUint64})
		}
		if _, err := c.change(ctx, c.header(), moves); err != nil && !isRefusal(err) { // else they have left just now
			return err
		}
		return nil
	}))
}

func (c Client) listLabels(ctx context.Context, _ *pb.Request) (*pb.Response, error) {
	labels, err := ask[state.Labels](ctx, c, c.User, &question{Labels: true})
	out := &pb.Labels{}
	for _, l := range labels.All {
		if l.Friends {
			out.FriendLists = append(out.FriendLists, l.Name)
		} else {
			out.Folders = append(out.Folders, l.Name)
		}
	}
	return &pb.Response{Result: &pb.Response_Labels{Labels: out}}, err
}
