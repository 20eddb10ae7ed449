package chat

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// GetConversations returns several conversations by id.
func (c Client) GetConversations(ctx context.Context, req *pb.Request) (*pb.Response, error) {
	ids, err := protocol.CheckIDs[string]("conversation", req.GetGetConversations().GetConversations())
	if err != nil {
		return nil, err
	}
	out := &pb.ConversationList{Conversations: make([]*pb.Conversation, len(ids))}
	out.Skipped, err = forEachID(ids, func(i int, id string) error {
		resp, err := c.Host.Query(ctx, c.Asker, id, &pb.Request{Op: &pb.Request_GetConversation{GetConversation: &pb.GetConversation{Conversation: id}}})
		out.Conversations[i] = resp.GetConversation()
		return err
	})
	out.Conversations = slices.DeleteFunc(out.Conversations, func(one *pb.Conversation) bool { return one == nil })
	if err == nil && proto.Size(out) > wire.MaxPageBytes/2 {
		err = wire.Errorf(wire.CodeLimit, "", "their properties do not fit into one answer: ask for fewer")
	}
	return &pb.Response{Result: &pb.Response_ConversationList{ConversationList: out}}, err
}

// OpenPair finds or creates the direct chat with another user.
func (c Client) OpenPair(ctx context.Context, req *pb.Request) (*pb.Response, error) {
	other, err := protocol.CheckIDs[wire.UserID]("user", []string{req.GetOpenPair().GetUser()})
	if err != nil {
		return nil, err
	}
	if _, err := reachable(ctx, c, other[0]); err != nil {
		return nil, err
	}
	s := c.Host.Settings(c.App)
	r, err := c.change(ctx, c.header(), &state.OpenPair{User: c.User, Other: other[0], Rules: s.Pairs, RecallMillis: s.RecallMillis})
	return &pb.Response{Result: &pb.Response_Conversation{Conversation: &pb.Conversation{
		Id: string(r.Conversation), Kind: pb.Kind_KIND_BASIC, CreatedMillis: r.Timestamp, LastSeq: uint64(r.Seq), LastOffset: uint64(r.Offset), Existed: r.Existed,
		Members: []string{string(min(c.User, other[0])), string(max(c.User, other[0]))}, MemberCount: 2,
	}}}, err
}
