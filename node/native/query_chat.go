package native

import (
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// chatQuery is one of the requests of a chat that one conversation answers.
type chatQuery struct {
	conversation string
	answer       func(st *state.State, r state.Reader) (*pb.Response, error)
}

func paging(after string, asked uint32) state.Paging {
	return state.Paging{After: wire.UserID(after), Limit: limit(asked, defaultPage)}
}

// groupQuery is the table of them; without an answer, the request is none.
func (k *checker) groupQuery(req *pb.Request) chatQuery {
	switch op := req.GetOp().(type) {
	case *pb.Request_ListMembers:
		q := op.ListMembers
		rank := state.Role(k.known("role", q.GetRole()))
		return chatQuery{q.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
			return members(st.Groups.MembersOfRank(r, rank, paging(q.GetAfter(), q.GetLimit())))
		}}
	case *pb.Request_GetMembers:
		users := ids[wire.UserID](k, "user", op.GetMembers.GetUsers(), 1)
		return chatQuery{op.GetMembers.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
			found, err := st.Groups.MembersNamed(r, users)
			return members(found, false, err)
		}}
	case *pb.Request_ListJoinRequests:
		q := op.ListJoinRequests
		return chatQuery{q.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
			page, more, err := st.Groups.Applications(r, q.GetDecided(), paging(q.GetAfter(), q.GetLimit()))
			out := &pb.JoinRequestPage{}
			out.Requests, out.Next = pageOf(page, more, func(a *state.Application) (*pb.JoinRequest, string) {
				return &pb.JoinRequest{
					Conversation: q.GetConversation(), User: string(a.User), Text: a.Text, AskedMillis: a.Asked, DecidedMillis: a.Decided,
					Accepted: a.Accepted, By: string(a.By), Reason: a.Reason,
				}, string(a.User)
			})
			return &pb.Response{Result: &pb.Response_JoinRequests{JoinRequests: out}}, err
		}}
	case *pb.Request_ListBans:
		q := op.ListBans
		return chatQuery{q.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
			page, more, err := st.Groups.Bans(r, paging(q.GetAfter(), q.GetLimit()))
			out := &pb.BanPage{}
			out.Bans, out.Next = pageOf(page, more, func(b *state.Ban) (*pb.Banned, string) {
				return &pb.Banned{User: string(b.User), SinceMillis: b.Since, UntilMillis: b.Until, By: string(b.By), Reason: b.Reason}, string(b.User)
			})
			return &pb.Response{Result: &pb.Response_Bans{Bans: out}}, err
		}}
	default:
		return k.messageQuery(req)
	}
}

// messageQuery is that table for what is asked about messages.
func (k *checker) messageQuery(req *pb.Request) chatQuery {
	switch op := req.GetOp().(type) {
	case *pb.Request_GetMessages:
		named := ids[wire.MessageID](k, "message", op.GetMessages.GetIds(), 1)
		return chatQuery{op.GetMessages.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
			found, err := st.Messages(r.App, r.Conversation, named, r.User)
			if err != nil {
				return nil, err
			}
			found, more := state.FirstPage(found)
			return messages(st, r, found, &pb.MessagePage{More: more})
		}}
	case *pb.Request_ListPinned:
		return chatQuery{op.ListPinned.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
			found, err := st.Asides.Pinned(r)
			if err != nil {
				return nil, err
			}
			return messages(st, r, found, &pb.MessagePage{})
		}}
	case *pb.Request_ListReactors:
		q := op.ListReactors
		id, emoji := k.message(q.GetId()), k.id("emoji", q.GetEmoji())
		return chatQuery{q.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
			return userPage(st.Asides.Reactors(r, id, emoji, paging(q.GetAfter(), q.GetLimit())))
		}}
	case *pb.Request_GetExtensions:
		id := k.message(op.GetExtensions.GetId())
		return chatQuery{op.GetExtensions.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
			seq, all, err := st.Asides.Extensions(r, id)
			return &pb.Response{Result: &pb.Response_Extensions{Extensions: extensions(id, seq, all)}}, err
		}}
	case *pb.Request_GetReceipts:
		named := ids[wire.MessageID](k, "message", op.GetReceipts.GetIds(), 1)
		return chatQuery{op.GetReceipts.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
			all, err := st.Asides.Tallies(r, named)
			out := &pb.Receipts{}
			for i := range all {
				out.Receipts = append(out.Receipts, receipt(&all[i]))
			}
			return &pb.Response{Result: &pb.Response_Receipts{Receipts: out}}, err
		}}
	case *pb.Request_ListReaders:
		q := op.ListReaders
		id := k.message(q.GetId())
		return chatQuery{q.GetConversation(), func(st *state.State, r state.Reader) (*pb.Response, error) {
			return userPage(st.Asides.Readers(r, id, q.GetUnread(), paging(q.GetAfter(), q.GetLimit())))
		}}
	default:
		return chatQuery{}
	}
}

func members(page []state.Member, more bool, err error) (*pb.Response, error) {
	out := &pb.MemberPage{}
	out.Members, out.Next = pageOf(page, more, func(m *state.Member) (*pb.Member, string) { return member(m), string(m.User) })
	return &pb.Response{Result: &pb.Response_Members{Members: out}}, err
}

func userPage(page []wire.UserID, more bool, err error) (*pb.Response, error) {
	out := &pb.UserPage{}
	out.Users, out.Next = pageOf(page, more, func(u *wire.UserID) (string, string) { return string(*u), string(*u) })
	return &pb.Response{Result: &pb.Response_Users{Users: out}}, err
}

// messages answers with messages that were just read.
func messages(st *state.State, r state.Reader, found []*state.Message, out *pb.MessagePage) (*pb.Response, error) {
	if err := st.Asides.MarkOwn(r, found); err != nil {
		return nil, err
	}
	for _, m := range found {
		out.Messages = append(out.Messages, Message(m))
	}
	return &pb.Response{Result: &pb.Response_Messages{Messages: out}}, nil
}
