package native

import (
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// MaxNamed is how many conversations, messages or users one of the requests of a chat names.
const MaxNamed = 100

// checker checks the parts of a request while it is translated, and keeps the first fault.
type checker struct {
	op  string
	err error
}

func (k *checker) note(err error) {
	if k.err == nil {
		k.err = err
	}
}

func (k *checker) fail(code wire.Code, format string, args ...any) {
	k.note(wire.Errorf(code, k.op, format, args...))
}

func (k *checker) id(what, id string) string {
	if err := wire.ValidID(id); err != nil {
		k.fail(wire.CodeInvalid, "%s %v", what, err)
	}
	return id
}

// optional is id for what may be empty.
func (k *checker) optional(what, id string) string {
	if id == "" {
		return ""
	}
	return k.id(what, id)
}

func (k *checker) conversation(id string) wire.ConversationID {
	return wire.ConversationID(k.id("conversation", id))
}

func (k *checker) user(id string) wire.UserID       { return wire.UserID(k.id("user", id)) }
func (k *checker) message(id string) wire.MessageID { return wire.MessageID(k.id("message id", id)) }

// ForUsers is the refusal of the app that asks what only a user can.
func ForUsers(op string) error {
	return wire.Errorf(wire.CodeInvalid, op, "this is for a user: sign in as one, or name one in the header X-Quorate-User")
}

// self returns the asker, and refuses the app.
func (k *checker) self(a *Asker) wire.UserID {
	if a.User == "" {
		k.note(ForUsers(k.op))
	}
	return a.User
}

// whom returns the user who is named, or else the asker.
func (k *checker) whom(a *Asker, named string) wire.UserID {
	if named == "" {
		return k.self(a)
	}
	return k.user(named)
}

func (k *checker) count(what string, n, least int) {
	if n < least || n > MaxNamed {
		k.fail(wire.CodeLimit, "%d %s, want %d to %d", n, what, least, MaxNamed)
	}
}

func ids[S ~string](k *checker, what string, texts []string, least int) (all []S) {
	k.count(what+"s", len(texts), least)
	for _, text := range texts {
		all = append(all, S(k.id(what, text)))
	}
	return all
}

// IDs checks that a request names from one to [MaxNamed] ids.
func IDs[S ~string](what string, texts []string) ([]S, error) {
	var k checker
	all := ids[S](&k, what, texts, 1)
	return all, k.err
}

// known returns the number of an enum's value, or 0 for one that this node does not know.
func (k *checker) known(what string, e protoreflect.Enum) uint8 {
	if e.Descriptor().Values().ByNumber(e.Number()) == nil {
		k.fail(wire.CodeInvalid, "no such %s: %d", what, e.Number())
		return 0
	}
	return uint8(e.Number())
}

func (k *checker) properties(set map[string][]byte, unset []string) state.PropertyChange {
	sorted, err := properties(k.op, set)
	k.note(err)
	k.count("properties to unset", len(unset), 0)
	return state.PropertyChange{Set: sorted, Unset: unset}
}

func switchOf(on *bool) state.Switch {
	switch {
	case on == nil:
		return state.SwitchKeep
	case *on:
		return state.SwitchOn
	default:
		return state.SwitchOff
	}
}
