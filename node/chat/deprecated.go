package chat

import (
	"context"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/wire/pb"
)

// released are the handlers of release 917f1b5. No request is added here.
var released = map[string]Handler{
	"get_conversations": Client.GetConversations, "list_join_requests": Client.ListJoinRequests, "list_chats": Client.ListChats,
	"set_notify": Client.SetNotify, "mark_all_read": Client.MarkAllRead, "list_labels": Client.ListLabels, "get_people": Client.GetPeople,
	"list_contacts": Client.ListContacts, "open_pair": Client.OpenPair, "add_friend": Client.AddFriend, "decide_friend": Client.DecideFriend,
	"remove_friends": Client.RemoveFriends, "block_users": Client.BlockUsers,
}

// Work returns a function that runs a request, or nil if this package does not handle it.
//
// Deprecated: call [Client.Run] with the request's handler.
func (c Client) Work(req *pb.Request) func(context.Context) (*pb.Response, error) {
	handler := released[req.ChatName()]
	if handler == nil || req.GetListJoinRequests().GetConversation() != "" {
		return nil
	}
	return func(ctx context.Context) (*pb.Response, error) {
		if c.User == "" && req.GetGetConversations() == nil && req.GetGetPeople() == nil {
			return nil, protocol.NeedsUser(req.ChatName())
		}
		return c.Run(ctx, handler, req)
	}
}
