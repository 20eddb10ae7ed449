package operations

import (
	"context"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/node/moderation"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// report files a moderation report about a message or a user. It needs no idempotency key, because a report's id is
// derived from the reporter and the reported message or user.
func report(ctx context.Context, c *call) (*pb.Response, error) {
	r := c.req.GetReport()
	c.Text("reason", r.GetReason(), moderation.MaxReasonBytes)
	store := reportMessage
	switch ofMessage := r.GetConversation() != "" || r.GetId() != ""; {
	case ofMessage == (r.GetUser() != ""):
		c.Fail(wire.CodeInvalid, "name either a message, with conversation and id, or a user")
	case ofMessage:
		c.Conversation(r.GetConversation())
		c.Message(r.GetId())
	case c.User(r.GetUser()) == c.caller.User:
		c.Fail(wire.CodeInvalid, "users cannot report themselves")
	default:
		store = reportUser
	}
	if c.Err != nil {
		return nil, c.Err
	}
	reports := moderation.Reports{Store: c.Shards.Objects(), Millis: c.Shards.Millis, Files: c.Shards}
	return doneResponse(), protocol.FromRefusal(c.Op, store(ctx, c, reports))
}

// reportMessage reads the message as the caller, so that nobody reports what they cannot read.
func reportMessage(ctx context.Context, c *call, reports moderation.Reports) error {
	r := c.req.GetReport()
	get := &pb.Request_GetMessages{GetMessages: &pb.GetMessages{Conversation: r.GetConversation(), Ids: []string{r.GetId()}}}
	resp, err := c.Shards.Query(ctx, c.caller, r.GetConversation(), &pb.Request{Op: get})
	if err != nil {
		return err
	}
	found := resp.GetMessages().GetMessages()
	if len(found) == 0 {
		return wire.Errorf(wire.CodeNotFound, c.Op, "conversation %s has no message %s that the user can read", r.GetConversation(), r.GetId())
	}
	m := found[0]
	about := &moderation.Report{By: c.caller.User, Reason: r.GetReason(), Conversation: wire.ConversationID(r.GetConversation())}
	_, err = reports.Make(ctx, c.caller.App, about, &state.Message{
		ID: wire.MessageID(m.GetId()), Seq: wire.Seq(m.GetSeq()), From: wire.UserID(m.GetFrom()), Timestamp: m.GetTimestampMillis(),
		Body: m.GetBody(), ContentType: m.GetContentType(), Edited: m.GetEditedMillis(), More: &state.MessageMore{Editor: wire.UserID(m.GetEditor())},
	})
	return err
}

// reportUser reports a user. The report includes their current name and avatar, because they could change those before
// a moderator looks.
func reportUser(ctx context.Context, c *call, reports moderation.Reports) error {
	r := c.req.GetReport()
	get := &pb.Request_GetPeople{GetPeople: &pb.GetPeople{Users: []string{r.GetUser()}}}
	resp, err := c.Shards.Chat(c.caller).GetPeople(ctx, &pb.Request{Op: get})
	if err != nil {
		return err
	}
	profile := resp.GetPeople().GetPeople()[0].GetProfile()
	user := moderation.ReportedUser{ID: wire.UserID(r.GetUser()), Name: profile.GetName(), Avatar: profile.GetAvatar()}
	_, err = reports.ReportUser(ctx, c.caller.App, c.caller.User, user, r.GetReason())
	return err
}
