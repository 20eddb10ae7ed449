package operations

import (
	"context"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/node/chat"
	"github.com/quorate/quorate/node/session"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// listChats reads a page. The session's live chat list, if it has one, keeps that page current too.
func listChats(ctx context.Context, c *call) (*pb.Response, error) {
	resp, err := c.Shards.Chat(c.caller).Run(ctx, chat.Client.ListChats, c.req)
	if s, ok := c.to.(*session.Session); ok && err == nil {
		c.Sessions.Watches().Listed(s.ID, resp.GetChats().GetChats())
	}
	return resp, err
}

func setChats(c *call) kernel.Command {
	r := c.req.GetSetChats()
	return &state.SetChats{
		User: c.caller.User, Conversations: protocol.IDs[wire.ConversationID](&c.Checker, "conversation", r.GetConversations(), 1),
		Pinned: switchOf(r.Pinned), Mark: r.GetMark(), Unmark: r.GetUnmark(), Draft: r.Draft,
	}
}

func setQuiet(c *call) kernel.Command {
	r := c.req.GetSetQuiet()
	return &state.Quiet{Conversation: c.Conversation(r.GetConversation()), Users: []wire.UserID{c.caller.User}, Off: !r.GetQuiet()}
}

func changeLabel(c *call) kernel.Command {
	r := c.req.GetChangeLabel()
	if c.Enum("shelf", r.GetShelf()) == 0 {
		c.Fail(wire.CodeInvalid, "say whether it is a folder or a list of friends")
	}
	return &state.ChangeLabel{
		User: c.caller.User, Friends: r.GetShelf() == pb.Shelf_SHELF_FRIEND_LISTS, Name: c.ID("name", r.GetName()), Rename: c.OptionalID("name", r.GetRename()),
		Create: r.GetCreate(), Destroy: r.GetDestroy(),
		Add: protocol.IDs[wire.UserID](&c.Checker, "id", r.GetAdd(), 0), Remove: protocol.IDs[wire.UserID](&c.Checker, "id", r.GetRemove(), 0),
	}
}

// markAllReadFields is the FieldLevel of mark_all_read. An older node would mark the chats instead.
func markAllReadFields(req *pb.Request) uint32 {
	if r := req.GetMarkAllRead(); r.GetThreads() || r.GetTopics() {
		return 18
	}
	return 8
}

// notifyFields is the FieldLevel of set_notify.
func notifyFields(req *pb.Request) uint32 {
	if r := req.GetSetNotify(); r.GetNotify() == pb.Notify_NOTIFY_MENTIONS || r.GetUntilMillis() != 0 {
		return 22
	}
	return 8
}

// archiveFields is the FieldLevel of list_chats and watch_chats. Excluding archived chats needs no higher level: below
// level 22 no chat is archived, so a node that ignores the filter is still correct.
func archiveFields(req *pb.Request) uint32 {
	if only := pb.ArchiveFilter_ARCHIVE_FILTER_ONLY; req.GetListChats().GetArchive() == only || req.GetWatchChats().GetArchive() == only {
		return 22
	}
	return 8
}
