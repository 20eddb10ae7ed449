package operations

import (
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/quorate/quorate/node/internal/audit"
	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/wire/pb"
)

// targetFields lists the fields of requests that the audit log records, with their names there.
//
//nolint:gochecknoglobals // a lookup table
var targetFields = []struct {
	field protoreflect.Name
	name  string
}{
	{"conversation", "conversation"},
	{"conversations", "conversation"},
	{"id", "id"},
	{"user", "user"},
	{"users", "user"},
	{"log", ""},
	{"positions", ""}, // messages that have such fields
}

// Describe returns what the audit log records of a known request, except for its origin.
func Describe(actor audit.Actor, caller *protocol.Caller, req *pb.Request) audit.Request {
	op := Of(req)
	q := audit.Request{Actor: actor, App: caller.App, Effect: op.Effect, Action: op.Name, Repeated: op.Rate == Sends || op.Rate == Housekeeping}
	if q.Effect == audit.Reads || actor.Kind != audit.Operator && (req.GetSendMessage() != nil || req.GetAppendMessage() != nil) {
		return q // a back end's sends share one entry, so that they do not wait
	}
	m := req.ProtoReflect()
	q.Target = withFields(q.Target.With("as", string(caller.User)), m.Get(m.Descriptor().Fields().ByName(protoreflect.Name(op.Name))).Message())
	return q
}

func withFields(t audit.Target, m protoreflect.Message) audit.Target {
	for _, f := range targetFields {
		field := m.Descriptor().Fields().ByName(f.field)
		if field == nil || !m.Has(field) {
			continue
		}
		if !field.IsList() {
			t = withValue(t, f.name, m.Get(field))
			continue
		}
		list := m.Get(field).List()
		for i := range list.Len() {
			t = withValue(t, f.name, list.Get(i))
		}
	}
	return t
}

func withValue(t audit.Target, name string, value protoreflect.Value) audit.Target {
	switch value := value.Interface().(type) {
	case string:
		return t.With(name, value)
	case protoreflect.Message:
		return withFields(t, value)
	default:
		return t
	}
}
