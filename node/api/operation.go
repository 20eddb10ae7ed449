package api

import (
	"net/http"
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/quorate/quorate/node/internal/requests/operations"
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

// Operations returns the requests that need no session, in the order of the schema.
func Operations() (all []Operation) {
	requests, results := new(pb.Request).ProtoReflect().Descriptor().Fields(), new(pb.Response).ProtoReflect().Descriptor().Fields()
	for _, op := range operations.All() {
		if !op.SessionOnly {
			all = append(all, Operation{op.Name, requests.ByName(protoreflect.Name(op.Name)), results.ByName(protoreflect.Name(op.Response))})
		}
	}
	slices.SortFunc(all, func(a, b Operation) int { return a.request.Index() - b.request.Index() })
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
