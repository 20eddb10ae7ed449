package native

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// groupCommand is the table of the requests of a chat that are one command to a conversation.
func (k *checker) groupCommand(a *Asker, req *pb.Request) kernel.Command {
	switch op := req.GetOp().(type) {
	case *pb.Request_SetPolicy:
		return &state.SetPolicy{Conversation: k.conversation(op.SetPolicy.GetConversation()), Change: k.policyChange(op.SetPolicy.GetPolicy())}
	case *pb.Request_RequestJoin:
		k.self(a)
		return &state.Apply{Conversation: k.conversation(op.RequestJoin.GetConversation()), Text: op.RequestJoin.GetText()}
	case *pb.Request_DecideJoin:
		r := op.DecideJoin
		return &state.Decide{Conversation: k.conversation(r.GetConversation()), User: k.user(r.GetUser()), Accept: r.GetAccept(), Reason: r.GetReason()}
	case *pb.Request_Ban:
		r := op.Ban
		return &state.BlockMembers{
			Conversation: k.conversation(r.GetConversation()), Users: ids[wire.UserID](k, "user", r.GetUsers(), 1), Unblock: r.GetLift(),
			Terms: state.BanTerms{Millis: int64(r.GetSeconds()) * 1000, Reason: r.GetReason()},
		}
	case *pb.Request_SetMember:
		r := op.SetMember
		return &state.SetMember{
			Conversation: k.conversation(r.GetConversation()), User: k.whom(a, r.GetUser()), Nickname: r.Nickname, Title: r.Title,
			Properties: k.properties(r.GetSet(), r.GetUnset()),
		}
	default:
		return k.messageCommand(a, req)
	}
}

// messageCommand is that table for what is done to messages.
func (k *checker) messageCommand(a *Asker, req *pb.Request) kernel.Command {
	switch op := req.GetOp().(type) {
	case *pb.Request_React:
		k.self(a)
		r := op.React
		return &state.React{Conversation: k.conversation(r.GetConversation()), ID: k.message(r.GetId()), Emoji: k.id("emoji", r.GetEmoji()), Remove: r.GetRemove()}
	case *pb.Request_SetExtensions:
		r := op.SetExtensions
		c := &state.Extend{Conversation: k.conversation(r.GetConversation()), ID: k.message(r.GetId()), Clear: r.GetClear()}
		k.count("changes", len(r.GetChanges()), 0)
		for _, e := range r.GetChanges() {
			c.Changes = append(c.Changes, state.Extension{Key: e.GetKey(), Value: e.GetValue(), Version: e.GetVersion(), Compare: e.Version != nil, Removed: e.GetRemoved()})
		}
		return c
	case *pb.Request_SendReceipts:
		k.self(a)
		return &state.Acknowledge{Conversation: k.conversation(op.SendReceipts.GetConversation()), IDs: ids[wire.MessageID](k, "message", op.SendReceipts.GetIds(), 1)}
	case *pb.Request_PinMessage:
		return &state.Pin{Conversation: k.conversation(op.PinMessage.GetConversation()), ID: k.message(op.PinMessage.GetId()), Unpin: op.PinMessage.GetUnpin()}
	case *pb.Request_HideMessages:
		k.self(a)
		return &state.Hide{Conversation: k.conversation(op.HideMessages.GetConversation()), IDs: ids[wire.MessageID](k, "message", op.HideMessages.GetIds(), 1)}
	case *pb.Request_ClearHistory:
		k.self(a)
		return &state.Clear{Conversation: k.conversation(op.ClearHistory.GetConversation()), Dismiss: op.ClearHistory.GetDeleteChat()}
	default:
		return k.userCommand(a, req)
	}
}

// userCommand is that table for what is a user's own; nil: the request is none of all these.
func (k *checker) userCommand(a *Asker, req *pb.Request) kernel.Command {
	switch op := req.GetOp().(type) {
	case *pb.Request_MarkRequestsRead:
		return &state.ReadRequests{User: k.self(a), Join: op.MarkRequestsRead.GetJoin(), Friend: op.MarkRequestsRead.GetFriend()}
	case *pb.Request_SetChats:
		r := op.SetChats
		return &state.SetChats{
			User: k.self(a), Conversations: ids[wire.ConversationID](k, "conversation", r.GetConversations(), 1),
			Pinned: switchOf(r.Pinned), Mark: r.GetMark(), Unmark: r.GetUnmark(), Draft: r.Draft,
		}
	case *pb.Request_ChangeLabel:
		r := op.ChangeLabel
		if k.known("shelf", r.GetShelf()) == 0 {
			k.fail(wire.CodeInvalid, "say whether it is a folder or a list of friends")
		}
		return &state.ChangeLabel{
			User: k.self(a), Friends: r.GetShelf() == pb.Shelf_SHELF_FRIEND_LISTS, Name: k.id("name", r.GetName()), Rename: k.optional("name", r.GetRename()),
			Create: r.GetCreate(), Destroy: r.GetDestroy(), Add: ids[wire.UserID](k, "id", r.GetAdd(), 0), Remove: ids[wire.UserID](k, "id", r.GetRemove(), 0),
		}
	case *pb.Request_SetProfile:
		r := op.SetProfile
		return &state.SetProfile{
			User: k.whom(a, r.GetUser()), Name: r.Name, Avatar: r.Avatar, Properties: k.properties(r.GetSet(), r.GetUnset()), Barred: switchOf(r.Barred),
			Befriend: state.Befriend(k.known("befriend", r.GetBefriend())), Audience: state.Audience(k.known("audience", r.GetPresence())),
		}
	case *pb.Request_SetStatus:
		return &state.SetStatus{User: k.self(a), Status: op.SetStatus.GetStatus()}
	case *pb.Request_SetFriend:
		r := op.SetFriend
		return &state.SetFriend{User: k.self(a), Other: k.user(r.GetUser()), Remark: r.Remark, Properties: k.properties(r.GetSet(), r.GetUnset())}
	case *pb.Request_KickUser:
		r := op.KickUser
		if a.User != "" {
			k.fail(wire.CodeForbidden, "only the app signs users out")
		}
		k.note(checkText(k.op, "reason", r.GetReason(), maxNameBytes))
		return &state.Kick{User: k.user(r.GetUser()), Device: k.optional("device", r.GetDevice()), Reason: r.GetReason()}
	default:
		return nil
	}
}
