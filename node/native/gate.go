package native

import (
	"bytes"
	"encoding/json"
	"slices"

	"github.com/quorate/quorate/node/gate"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// Act returns what a request does, for the gates of an app; nil: they have no say in it, or
// it is refused without them.
func Act(a Asker, req *pb.Request) *gate.Act {
	act := &gate.Act{App: a.App, By: a.User}
	m := &act.Message
	m.From = a.User
	switch r := req.GetOp().(type) {
	case *pb.Request_SendMessage:
		s := r.SendMessage
		act.Kind, act.Conversation, m.Transient = gate.Send, wire.ConversationID(s.GetConversation()), s.GetTransient()
		m.Body, m.ContentType, m.MentionAll = s.GetBody(), StoredType(s.GetContentType()), s.GetMentionAll()
		m.Mentions, m.Targets = idsOf(s.GetMentions()), idsOf(s.GetTargets())
	case *pb.Request_EditMessage:
		e := r.EditMessage
		act.Kind, act.Conversation, m.ID = gate.Edit, wire.ConversationID(e.GetConversation()), wire.MessageID(e.GetId())
		m.Body, m.ContentType, m.MentionAll = e.GetBody(), StoredType(e.GetContentType()), e.GetMentionAll()
		m.Mentions = idsOf(e.GetMentions())
	case *pb.Request_RecallMessage:
		act.Kind, act.Conversation, m.ID = gate.Recall, wire.ConversationID(r.RecallMessage.GetConversation()), wire.MessageID(r.RecallMessage.GetId())
	case *pb.Request_CreateConversation:
		c := r.CreateConversation
		act.Kind, act.Conversation, act.Users = gate.Start, wire.ConversationID(c.GetId()), firstMembers(c)
		act.Attributes = attributes(c.Name, c.GetProperties(), nil)
	case *pb.Request_AddMembers:
		act.Kind, act.Conversation, act.Users = gate.Add, wire.ConversationID(r.AddMembers.GetConversation()), idsOf(r.AddMembers.GetUsers())
	case *pb.Request_EnterRoom:
		act.Kind, act.Conversation, act.Users = gate.Add, wire.ConversationID(r.EnterRoom.GetConversation()), []wire.UserID{a.User}
	case *pb.Request_RequestJoin:
		act.Kind, act.Conversation, act.Users = gate.Add, wire.ConversationID(r.RequestJoin.GetConversation()), []wire.UserID{a.User}
	case *pb.Request_OpenPair:
		other := wire.UserID(r.OpenPair.GetUser())
		act.Kind, act.Conversation, act.Users, act.Attributes = gate.Start, state.PairOf(a.User, other), []wire.UserID{other}, attributes("", nil, nil)
	case *pb.Request_RemoveMembers:
		act.Kind, act.Conversation, act.Users = gate.Remove, wire.ConversationID(r.RemoveMembers.GetConversation()), idsOf(r.RemoveMembers.GetUsers())
	case *pb.Request_UpdateConversation:
		u := r.UpdateConversation
		act.Kind, act.Conversation = gate.Update, wire.ConversationID(u.GetConversation())
		act.Attributes = attributes(u.GetName(), u.GetSet(), u.GetUnset())
	default:
		return nil
	}
	if req.GetCreateConversation().GetUnique() || req.GetEnterRoom() != nil {
		return act // these are no single command
	}
	if _, _, _, err := command(a, req); err != nil {
		return nil
	}
	return act
}

func firstMembers(c *pb.CreateConversation) []wire.UserID {
	users := slices.Concat(c.GetMembers(), c.GetManagers())
	if c.GetOwner() != "" && !slices.Contains(users, c.GetOwner()) {
		users = append(users, c.GetOwner())
	}
	return idsOf(users)
}

// attributes are a conversation's name and properties as one JSON object, as SDKs of
// LeanMessage have them. What is taken away is null.
func attributes(name string, set map[string][]byte, unset []string) []byte {
	all := map[string]json.RawMessage{}
	for _, column := range unset {
		all[column] = json.RawMessage("null")
	}
	for column, value := range set {
		all[column] = value
	}
	if name != "" {
		all["name"], _ = json.Marshal(name) // a text always can be
	}
	text, err := json.Marshal(all)
	if err != nil { // the request is refused for it
		return nil
	}
	return text
}

func idsOf(users []string) []wire.UserID {
	var ids []wire.UserID
	for _, u := range users {
		ids = append(ids, wire.UserID(u))
	}
	return ids
}

func namesOf(users []wire.UserID) []string {
	var names []string
	for _, u := range users {
		names = append(names, string(u))
	}
	return names
}

// Passed puts what gates have made of a message into the request for it.
func Passed(a *gate.Act, req *pb.Request) {
	switch r := req.GetOp().(type) {
	case *pb.Request_SendMessage:
		if !bytes.Equal(r.SendMessage.GetBody(), a.Message.Body) {
			r.SendMessage.Push = "" // it may say what was taken out
		}
		r.SendMessage.Body, r.SendMessage.ContentType, r.SendMessage.Targets = a.Message.Body, a.Message.ContentType, namesOf(a.Message.Targets)
	case *pb.Request_EditMessage:
		r.EditMessage.Body, r.EditMessage.ContentType = a.Message.Body, a.Message.ContentType
	}
}

// RefusedByGate is what the client gets to know of a refusal.
func RefusedByGate(op string, r *gate.Refusal) *wire.Error {
	code := wire.CodeRefused
	if r.Later {
		code = wire.CodeUnavailable // clients ask again by themselves, under the same token
	}
	return &wire.Error{Code: code, Op: op, Text: r.Error()}
}
