// Package usercontent reads from the protocol's schema which fields hold a user's own text or identity.
//
// Each string, bytes or map field of a request declares a [Class] in wire/quorate.proto:
//
//	string nickname = 3 /* shown */;
//
// Word lists and hooks take their fields from this declaration. So do the tests that write a marker into each field,
// and then check who can read it, that an export has it, and that an erasure removes it. A feature therefore has no
// list of its own to forget a field in.
//
// The declaration is a comment and not a protobuf option, because an option would make every client's generated code
// depend on descriptor.proto.
package usercontent

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/quorate/quorate/wire"
)

// Class says what a field holds. The zero value means that the field is not declared.
type Class uint8

// The classes. In the schema their names are in lower case.
const (
	// None is nothing of a user's own: an id, a cursor, a query, a key, or a choice among fixed values.
	None Class = iota + 1
	// User is a user's id.
	User
	// Message is a part of a message's content. Its request must have a hook.
	Message
	// Shown is a short text that other users see, such as a name or a reason. Word lists filter it, and a hook can check it.
	Shown
	// Note is like Shown, but reaches somebody who need not know the writer. Hooks get it as a message to the users that
	// the request names. A request has at most one.
	Note
	// Data is the app's own data, which other users can read. Word lists leave it alone.
	Data
	// Private is read only by its writer, the app and its moderators.
	Private
	// Secret is a credential, which nobody reads back.
	Secret
)

//nolint:gochecknoglobals // a lookup table
var classNames = []string{"undeclared", "none", "user", "message", "shown", "note", "data", "private", "secret"}

func (c Class) String() string { return classNames[c] }

// Of returns the class of a field of the native protocol. A field with the name "conversation", "conversations" or
// "after" needs no declaration, and is [None].
func Of(field protoreflect.FieldDescriptor) Class {
	if class := declared()[string(field.Parent().Name())+"."+string(field.Name())]; class != 0 {
		return class
	}
	if name := field.Name(); name == "conversation" || name == "conversations" || name == "after" {
		return None
	}
	return 0
}

// declared returns the schema's declarations, by "Message.field".
//
//nolint:gochecknoglobals // computed once from a constant
var declared = sync.OnceValue(func() map[string]Class {
	declaration := regexp.MustCompile(`(\w+) = \d+ /\* (\w+) \*/;`)
	all, message := map[string]Class{}, ""
	for line := range strings.Lines(wire.Schema) {
		if rest, ok := strings.CutPrefix(line, "message "); ok {
			message, _, _ = strings.Cut(rest, " ")
		}
		if m := declaration.FindStringSubmatch(line); m != nil {
			all[message+"."+m[1]] = Class(max(0, slices.Index(classNames, m[2])))
		}
	}
	return all
})
