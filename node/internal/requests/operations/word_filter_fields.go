package operations

import (
	"cmp"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/quorate/quorate/wire/pb"
)

// names builds the value of [Operation.Names], which lists the request fields that the app's word lists filter.
func names(fields ...protoreflect.Name) []protoreflect.Name { return fields }

// namesIn returns a request's values for the fields in op.Names, or nil if all are empty.
func (op *Operation) namesIn(req *pb.Request) []string {
	if op.Names == nil || req.GetReact().GetRemove() { // users must be able to remove a reaction even if its word has since been put on a word list
		return nil
	}
	m, values := op.message(req), make([]string, len(op.Names))
	for i, name := range op.Names {
		values[i] = m.Get(m.Descriptor().Fields().ByName(name)).String()
	}
	if cmp.Or(values...) == "" {
		return nil
	}
	return values
}

// setNames writes the filtered values back into the request's fields.
func (op *Operation) setNames(req *pb.Request, values []string) {
	for i, value := range values[:min(len(values), len(op.Names))] { // Hook.describe may have appended values that belong to no field
		if m := op.message(req); value != "" {
			m.Set(m.Descriptor().Fields().ByName(op.Names[i]), protoreflect.ValueOfString(value))
		}
	}
}

// message returns the operation's own message within a request.
func (op *Operation) message(req *pb.Request) protoreflect.Message {
	m := req.ProtoReflect()
	return m.Get(m.Descriptor().Fields().ByName(protoreflect.Name(op.Name))).Message()
}
