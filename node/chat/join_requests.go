package chat

import (
	"context"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// placeMark stands between the conversation and the user in a place: no id has a control character.
const placeMark = "\n"

// ListJoinRequests lists the pending join requests of all conversations in which the user decides.
func (c Client) ListJoinRequests(ctx context.Context, req *pb.Request) (*pb.Response, error) {
	r := req.GetListJoinRequests()
	if r.GetDecided() {
		return nil, wire.Errorf(wire.CodeInvalid, "", "name the conversation whose decided requests are wanted")
	}
	waiting, err := ask[state.Approvals](ctx, c, c.User, &question{Approvals: true})
	if err != nil {
		return nil, err
	}
	out, limit := &pb.JoinRequestPage{}, limitOf(r.GetLimit(), protocol.MaxIDs)
	from, after, _ := strings.Cut(r.GetAfter(), placeMark)
	first, _ := slices.BinarySearch(waiting.Conversations, wire.ConversationID(from))
	for _, id := range waiting.Conversations[first:] {
		one := &pb.ListJoinRequests{Conversation: string(id), Limit: uint32(limit + 1 - len(out.Requests))}
		if string(id) == from {
			one.After = after
		}
		resp, err := c.Host.Query(ctx, c.Asker, string(id), &pb.Request{Op: &pb.Request_ListJoinRequests{ListJoinRequests: one}})
		if err != nil && !isRefusal(err) { // else they do not decide there any more
			return nil, err
		}
		if out.Requests = append(out.Requests, resp.GetJoinRequests().GetRequests()...); len(out.Requests) > limit {
			out.Requests = out.Requests[:limit]
			out.Next = out.Requests[limit-1].GetConversation() + placeMark + out.Requests[limit-1].GetUser()
			break
		}
	}
	for _, one := range out.Requests {
		one.Unread = one.GetAskedMillis() > waiting.Read
	}
	return &pb.Response{Result: &pb.Response_JoinRequests{JoinRequests: out}}, nil
}
