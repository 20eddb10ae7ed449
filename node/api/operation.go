package api

import (
	"net/http"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// Operation is a request that can be asked without a session.
type Operation struct {
	Name            string // as the protocol has it: "send_message"
	request, answer protoreflect.FieldDescriptor
}

// Path is where it is posted.
func (o Operation) Path() string { return "/v1/" + o.Name }

// answers says which result of a Response an operation has, if not "done". Those with none want a session.
//
//nolint:gochecknoglobals // a lookup table
var answers = map[protoreflect.Name]protoreflect.Name{
	"create_conversation": "conversation", "get_conversation": "conversation", "open_pair": "conversation", "list_conversations": "conversations",
	"list_members": "members", "get_members": "members", "send_message": "sent", "history": "messages", "get_messages": "messages", "list_pinned": "messages",
	"read_log": "log", "get_cursors": "cursors", "get_unread": "unreads", "get_conversations": "conversation_list", "request_join": "asked", "add_friend": "asked",
	"list_join_requests": "join_requests", "list_bans": "bans", "list_reactors": "users", "list_readers": "users", "set_extensions": "extensions",
	"get_extensions": "extensions", "get_receipts": "receipts", "list_chats": "chats", "list_labels": "labels", "get_people": "people", "list_contacts": "people",
	"subscribe": "", "unsubscribe": "", "enter_room": "", "leave_room": "", "close_session": "", "watch_chats": "", "watch_people": "", "set_status": "",
}

// Operations returns all, in the order of the protocol.
func Operations() (all []Operation) {
	requests, results := new(pb.Request).ProtoReflect().Descriptor().Oneofs().Get(0).Fields(), new(pb.Response).ProtoReflect().Descriptor().Fields()
	for i := range requests.Len() {
		f := requests.Get(i)
		answer, special := answers[f.Name()]
		if !special {
			answer = "done"
		}
		if answer != "" {
			all = append(all, Operation{string(f.Name()), f, results.ByName(answer)})
		}
	}
	return all
}

// Status returns the status of HTTP for the code of an error.
func Status(code wire.Code) int {
	switch code {
	case wire.CodeInvalid, wire.CodeLimit:
		return http.StatusBadRequest
	case wire.CodeUnauthenticated:
		return http.StatusUnauthorized
	case wire.CodeNotMember, wire.CodeForbidden, wire.CodeMuted, wire.CodeRefused:
		return http.StatusForbidden
	case wire.CodeNotFound:
		return http.StatusNotFound
	case wire.CodeExists, wire.CodeConflict, wire.CodeTooOld:
		return http.StatusConflict
	case wire.CodeGone, wire.CodeStartOver:
		return http.StatusGone
	case wire.CodeInternal:
		return http.StatusInternalServerError
	default:
		return http.StatusServiceUnavailable
	}
}
