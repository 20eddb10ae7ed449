package chat

import (
	"context"
	"maps"
	"math"
	"slices"

	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/node/internal/query"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// MarkAllRead moves the user's read cursors to the end of their unread chats.
//
// It first finds where the chats end, and only then records the request on the user's shard. So the
// first attempt covers no message sent after its response, and a retry skips the chats that have
// had a message since the first attempt.
func (c Client) MarkAllRead(ctx context.Context, req *pb.Request) (*pb.Response, error) {
	chats, err := unreadChats(ctx, c, filterOf(req.GetMarkAllRead().GetScope()))
	if err != nil {
		return nil, err
	}
	noted, err := c.change(ctx, protocol.ForeignHeader(c.Asker, req), &state.OpenChats{User: c.User})
	if err != nil {
		return nil, err
	}
	ends := map[wire.ConversationID]wire.Seq{}
	for _, one := range chats {
		if g := &one.preview; g.Seq > g.Read && (!noted.Again || g.Sent <= noted.Timestamp) {
			ends[g.Conversation] = g.Seq
		}
	}
	return done(nil, query.Each(ctx, c.grouping(), slices.Sorted(maps.Keys(ends)), func(ctx context.Context, part []wire.ConversationID) error {
		moves := &state.MoveCursors{}
		for _, id := range part {
			moves.Moves = append(moves.Moves, state.CursorMove{Conversation: id, User: c.User, Read: ends[id]})
		}
		if _, err := c.change(ctx, c.header(), moves); err != nil && !isRefusal(err) { // else they have left just now
			return err
		}
		return nil
	}))
}

// unreadChats returns the chats that may have unread messages, each with a preview.
func unreadChats(ctx context.Context, c Client, scope state.ChatFilter) ([]*chat, error) {
	scope.Absent = true
	q := &state.ChatListQuery{Filter: scope, Limit: math.MaxInt, Recent: true}
	q.Filter.Unread = true
	d, err := readRows(ctx, c, q)
	if err != nil {
		return nil, err
	}
	chats := slices.DeleteFunc(chatsOf(slices.Concat(d.Settled, d.Warm, d.Pending)), func(one *chat) bool { return !scope.Wants(&one.row, &d.Labels) })
	return chats, readPreviews(ctx, c, chats, false)
}
