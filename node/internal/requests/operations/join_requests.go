package operations

import (
	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/node/chat"
	"github.com/quorate/quorate/node/gate"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// requestJoin returns the command with which a user applies for membership.
func requestJoin(c *call) kernel.Command {
	r := c.req.GetRequestJoin()
	return &state.Apply{Conversation: c.Conversation(r.GetConversation()), Text: r.GetText()}
}

func requestedJoin(_ *pb.Request, r kernel.Result) *pb.Response {
	return &pb.Response{Result: &pb.Response_Asked{Asked: &pb.Asked{Pending: r.More, Existed: r.Existed}}}
}

// describeRequestJoin presents a join request to the app's interceptors (hooks and word filters) as a join.
func describeRequestJoin(act *gate.Act, req *pb.Request) {
	act.Conversation, act.Users = wire.ConversationID(req.GetRequestJoin().GetConversation()), []wire.UserID{act.By}
}

func decideJoin(c *call) kernel.Command {
	r := c.req.GetDecideJoin()
	return &state.Decide{Conversation: c.Conversation(r.GetConversation()), User: c.User(r.GetUser()), Accept: r.GetAccept(), Reason: r.GetReason()}
}

// describeDecideJoin presents an approval to the app's interceptors as the addition of a member. A rejection gets Kind
// 0, and so skips the interceptors.
func describeDecideJoin(act *gate.Act, req *pb.Request) {
	r := req.GetDecideJoin()
	act.Conversation, act.Users = wire.ConversationID(r.GetConversation()), []wire.UserID{wire.UserID(r.GetUser())}
	if !r.GetAccept() {
		act.Kind = 0
	}
}

func markRequestsRead(c *call) kernel.Command {
	r := c.req.GetMarkRequestsRead()
	return &state.ReadRequests{User: c.caller.User, Join: r.GetJoin(), Friend: r.GetFriend()}
}

// handleListJoinRequests lists the join requests of one conversation. If no conversation is named, it lists the join
// requests of all conversations in which the caller is allowed to approve them.
func handleListJoinRequests(c *call) {
	switch {
	case c.req.GetListJoinRequests().GetConversation() != "":
		c.runQuery()
	case c.caller.User == "":
		c.fail(protocol.NeedsUser(c.Op))
	default:
		viaChat(chat.Client.ListJoinRequests)(c)
	}
}

func listJoinRequests(c *call) query {
	q := c.req.GetListJoinRequests()
	return c.conversationQuery(q.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
		page, more, err := st.Groups.Applications(r, q.GetDecided(), paging(q.GetAfter(), q.GetLimit()))
		out := &pb.JoinRequestPage{}
		out.Requests, out.Next = pageOf(page, more, func(a *state.Application) (*pb.JoinRequest, string) {
			return &pb.JoinRequest{
				Conversation: q.GetConversation(), User: string(a.User), Text: a.Text, AskedMillis: a.Asked, DecidedMillis: a.Decided,
				Accepted: a.Accepted, By: string(a.By), Reason: a.Reason,
			}, string(a.User)
		})
		return &pb.Response{Result: &pb.Response_JoinRequests{JoinRequests: out}}, err
	})
}
