package kernel

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/optional"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// A Command is a change to the state, as it stands in the raft log. What the
// [Subjects] do not know stops the replica.
type Command interface {
	// Kind is the command's number.
	Kind() Kind
	// Subject is whose rows the command changes.
	Subject() Subject
	// Append adds the command's fields.
	Append(b []byte) []byte
	// Decode reads what Append added. Its errors are the reader's.
	Decode(in *bin.Reader)
}

// Kind is a command's number in the raft log: never renumbered or used again.
type Kind uint64

func (k Kind) String() string { return fmt.Sprintf("command kind %d", uint64(k)) }

// Subject is whose rows a command changes. It decides the slot, and where the
// command's token is remembered.
type Subject struct {
	Root    string      // the name of a conversation, a user …
	Answers Answers     // where the answers to its commands are remembered
	Owner   wire.UserID // nobody but he and the app may ask; empty: the command says who may
	Slots   bool        // without a root: the command is about slots, the first of which is Slot, and has no token
	Slot    wire.Slot
}

// Answers are the tables in which a kind of subjects has the answers to commands.
type Answers struct{ Native, Random byte }

// Header is what all commands have in common.
type Header struct {
	App    wire.AppID
	Actor  wire.UserID // who asks; empty: the app itself, with its master key, or the cluster
	Token  Token
	Origin Origin
	Age    uint64 // milliseconds since the client sent it first; 0 the first time
}

// Origin is where a command came from, so that its answer and its push can be
// told from others.
type Origin struct {
	Node    string
	Session uint64
	Request uint64
}

// Token makes a command harmless when it is repeated. Its zero value is none.
type Token struct {
	Instance [16]byte // of a native token: the client instance
	N        uint64   // of a native token: 1, 2, 3 … for each subject
	Random   string   // of a random token: 1 to 64 bytes, chosen at random by the client
}

func (t Token) isNative() bool { return t.N != 0 }

const (
	commandVersion = 1

	encodedBytes = 80 // a command's numbers and lengths, about

	tokenNone   = 0
	tokenNative = 1
	tokenRandom = 2
)

// EncodeCommand appends the durable form:
//
//	| version, 1 | kind | app | actor | token kind, 1 | token | node | session | request | age | fields of the kind
//
// where a native token is | instance, 16 | n | and a random one a string;
// strings have their length before them, numbers are uvarints.
func EncodeCommand(b []byte, h Header, c Command) []byte {
	size := encodedBytes + len(h.App) + len(h.Actor) + len(h.Token.Random) + len(h.Origin.Node)
	if large, ok := c.(optional.Sized); ok {
		size += large.Size()
	}
	b = append(slices.Grow(b, size), commandVersion)
	b = bin.AppendUvarint(b, uint64(c.Kind()))
	b = bin.AppendString(b, h.App)
	b = bin.AppendString(b, h.Actor)
	switch {
	case h.Token.isNative():
		b = append(b, tokenNative)
		b = append(b, h.Token.Instance[:]...)
		b = bin.AppendUvarint(b, h.Token.N)
	case h.Token.Random != "":
		b = append(b, tokenRandom)
		b = bin.AppendString(b, h.Token.Random)
	default:
		b = append(b, tokenNone)
	}
	b = bin.AppendString(b, h.Origin.Node)
	b = bin.AppendUvarint(b, h.Origin.Session)
	b = bin.AppendUvarint(b, h.Origin.Request)
	b = bin.AppendUvarint(b, h.Age)
	return c.Append(b)
}

// OpenCommand reads what all commands begin with: the version and the kind. The
// header and the command's fields follow.
func OpenCommand(in *bin.Reader) Kind {
	CheckVersion(in, commandVersion)
	return Kind(in.Uvarint())
}

// ReadHeader reads the header, which follows the kind.
func ReadHeader(in *bin.Reader, n *Names) Header {
	h := Header{App: ReadName[wire.AppID](in, n), Actor: ReadName[wire.UserID](in, n)}
	switch kind := in.Byte(); kind {
	case tokenNone:
	case tokenNative:
		copy(h.Token.Instance[:], in.Take(len(h.Token.Instance)))
		if h.Token.N = in.Uvarint(); h.Token.N == 0 {
			in.Fail(fmt.Errorf("%w: native token 0", bin.ErrRange))
		}
	case tokenRandom:
		if h.Token.Random = ReadID[string](in); h.Token.Random == "" {
			in.Fail(fmt.Errorf("%w: empty random token", bin.ErrRange))
		}
	default:
		in.Fail(fmt.Errorf("%w: token kind %d", bin.ErrRange, kind))
	}
	h.Origin = Origin{Node: ReadName[string](in, n), Session: in.Uvarint(), Request: in.Uvarint()}
	h.Age = in.Uvarint()
	return h
}

// DecodeCommand reads what EncodeCommand wrote; fresh returns an empty command of
// a kind, or nil. Bodies share b, ids do not.
func DecodeCommand(b []byte, fresh func(Kind) Command) (Header, Command, error) {
	d := Decoder{fresh: fresh}
	h, c, err := d.Command(b)
	if err != nil {
		return Header{}, nil, err
	}
	return *h, c, nil
}

// CommandSlot returns the one slot whose rows the command changes.
func CommandSlot(h Header, c Command) wire.Slot { return c.Subject().slot(h.App) }

func (s Subject) slot(app wire.AppID) wire.Slot {
	if s.Root == "" {
		return s.Slot
	}
	return wire.SlotOf(app, s.Root)
}
