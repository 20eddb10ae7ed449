package operations

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/node/gate"
	shardquery "github.com/quorate/quorate/node/internal/router/query"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

const (
	defaultInvitationSeconds = 7 * 24 * 60 * 60
	defaultInvitationPage    = 20
)

func inviteUsers(c *call) kernel.Command {
	r := c.req.GetInviteUsers()
	return &state.InviteUsers{
		Conversation: c.Conversation(r.GetConversation()), Users: c.Users(r.GetUsers(), wire.MaxMembersAdded),
		Text: c.Text("text", r.GetText(), protocol.MaxNameBytes), Millis: int64(cmp.Or(r.GetTtlSeconds(), defaultInvitationSeconds)) * 1000,
	}
}

// handleInviteUsers looks up which invitees have blocked the caller, and then proposes the command. It waits for that
// lookup, so that the session's later commands cannot overtake this one.
func handleInviteUsers(c *call) {
	command, err := inviteUsers(c).(*state.InviteUsers), c.Err
	if err == nil && c.caller.User != "" {
		command.Blockers, err = c.Shards.BlockersOf(c.failFast(c.Context), c.caller.App, c.caller.User, slices.Compact(slices.Sorted(slices.Values(command.Users))))
	}
	if err != nil {
		c.fail(protocol.WithOp(c.Op, err))
		return
	}
	change, err := c.encode(command, c.applySettings)
	if err != nil {
		c.fail(err)
		return
	}
	c.submit(change)
}

func answerInvitation(c *call) kernel.Command {
	r := c.req.GetAnswerInvitation()
	return &state.AnswerInvitation{Conversation: c.Conversation(r.GetConversation()), Accept: r.GetAccept()}
}

// describeAnswerInvitation presents an accepted invitation to the app's interceptors as a join. A declined invitation
// gets Kind 0, and so skips the interceptors.
func describeAnswerInvitation(act *gate.Act, req *pb.Request) {
	r := req.GetAnswerInvitation()
	if act.Conversation, act.Users = wire.ConversationID(r.GetConversation()), []wire.UserID{act.By}; !r.GetAccept() {
		act.Kind = 0
	}
}

func revokeInvitations(c *call) kernel.Command {
	r := c.req.GetRevokeInvitations()
	return &state.RevokeInvitations{Conversation: c.Conversation(r.GetConversation()), Users: c.Users(r.GetUsers(), wire.MaxMembersAdded)}
}

func handleListInvitations(c *call) {
	switch {
	case c.req.GetListInvitations().GetConversation() != "":
		c.runQuery()
	case c.caller.User == "":
		c.fail(protocol.NeedsUser(c.Op))
	default:
		inSteps(listOwnInvitations)(c)
	}
}

// listInvitations lists the invitations of a conversation. If the request names no conversation, listInvitations lists
// the caller's invitations from the caller's own shard, which has only the conversation ids.
func listInvitations(c *call) query {
	q := c.req.GetListInvitations()
	p := state.Paging{After: wire.UserID(q.GetAfter()), Limit: min(pageSize(q.GetLimit(), defaultInvitationPage), protocol.MaxIDs)}
	if q.GetConversation() == "" {
		return query{answer: func(st *state.State, r state.Reader) (*pb.Response, error) {
			page, more, err := st.Groups.InvitedTo(r, p)
			return invitationPage(pageOf(page, more, func(id *wire.ConversationID) (*pb.Invitation, string) {
				return &pb.Invitation{Conversation: string(*id)}, string(*id)
			})), err
		}}
	}
	return c.conversationQuery(q.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
		page, more, err := st.Groups.Invitations(r, p)
		if refused, ok := errors.AsType[*kernel.RefusedError](err); ok && refused.Refusal == kernel.NotMember {
			return c.ownInvitation(st, r)
		}
		return invitationPage(pageOf(page, more, func(i *state.Invite) (*pb.Invitation, string) { return invitation(r.Conversation, i), i.ID })), err
	})
}

// ownInvitation returns the invitation of a caller who is not a member, with a preview of the group.
func (c *call) ownInvitation(st *state.State, r state.Reader) (*pb.Response, error) {
	p, err := st.Groups.PreviewInvitation(r)
	if err != nil {
		return nil, err
	}
	out := invitation(r.Conversation, &p.Invite)
	out.Group = preview(c.withJoinSetting(&p.Group))
	return invitationPage([]*pb.Invitation{out}, ""), nil
}

// listOwnInvitations lists the caller's invitations, and reads each one from its conversation. The caller's shard might
// still list invitations that have ended. Those invitations are left out.
func listOwnInvitations(ctx context.Context, c *call) (*pb.Response, error) {
	resp, err := c.Shards.Query(ctx, c.caller, string(c.caller.User), c.req)
	if err != nil {
		return nil, err
	}
	known := resp.GetInvitations()
	found, err := shardquery.Collect(ctx, shardquery.Grouping{Shards: c.Shards, App: c.caller.App, Size: 1}, conversationsOf(known.GetInvitations()), c.readInvitation)
	if err != nil {
		return nil, err
	}
	slices.SortFunc(found, func(a, b *pb.Invitation) int { return cmp.Compare(a.GetConversation(), b.GetConversation()) })
	size := 0
	for i, invite := range found {
		if size += proto.Size(invite); size > wire.MaxPageBytes/2 {
			return invitationPage(found[:i+1], invite.GetConversation()), nil
		}
	}
	return invitationPage(found, known.GetNext()), nil
}

func conversationsOf(invitations []*pb.Invitation) (ids []string) {
	for _, i := range invitations {
		ids = append(ids, i.GetConversation())
	}
	return ids
}

// readInvitation returns the caller's invitation to one conversation, if they can accept it.
func (c *call) readInvitation(ctx context.Context, id []string) ([]*pb.Invitation, error) {
	resp, err := c.Shards.Query(ctx, c.caller, id[0], &pb.Request{Op: &pb.Request_ListInvitations{ListInvitations: &pb.ListInvitations{Conversation: id[0], Limit: 1}}})
	if err != nil && slices.Contains([]wire.Code{wire.CodeNotFound, wire.CodeGone, wire.CodeNotMember, wire.CodeForbidden}, wire.CodeOf(err)) {
		return nil, nil
	}
	// If the caller has become a member, the query returns other users' invitations, which must be dropped. They can be
	// recognized because only the caller's own invitation has a preview of the group.
	return slices.DeleteFunc(resp.GetInvitations().GetInvitations(), func(i *pb.Invitation) bool { return i.GetGroup() == nil }), err
}

func invitation(conversation wire.ConversationID, i *state.Invite) *pb.Invitation {
	return &pb.Invitation{
		Conversation: string(conversation), User: i.ID, By: string(i.By), Text: i.Text, CreatedMillis: i.Created, ExpiresMillis: i.Expires,
		Declined: i.Declined, Suspended: i.Suspended,
	}
}

func invitationPage(invitations []*pb.Invitation, next string) *pb.Response {
	return &pb.Response{Result: &pb.Response_Invitations{Invitations: &pb.InvitationPage{Invitations: invitations, Next: next}}}
}
