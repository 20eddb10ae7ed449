package native

import (
	"crypto/sha256"
	"fmt"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire/pb"
)

// firstChat is the number of the first request that came with format level 8.
const firstChat = 37

// Name returns what the protocol calls a request, as "list_chats", if it came with format level 8.
func Name(req *pb.Request) string {
	m := req.ProtoReflect()
	if f := m.WhichOneof(m.Descriptor().Oneofs().Get(0)); f != nil && f.Number() >= firstChat {
		return string(f.Name())
	}
	return ""
}

// IsChat tells whether a request wants format level 8 of all nodes.
func IsChat(req *pb.Request) bool {
	switch r := req.GetOp().(type) {
	case *pb.Request_SendMessage:
		return carries(r.SendMessage)
	case *pb.Request_EditMessage:
		return r.EditMessage.IfEditedMillis != nil || r.EditMessage.Custom != nil
	case *pb.Request_CreateConversation:
		return founds(r.CreateConversation)
	case *pb.Request_ListMembers:
		return r.ListMembers.GetRole() != 0
	default:
		return Name(req) != ""
	}
}

// tokenOf makes a token of what names a command among all of one user.
func tokenOf(a *Asker, kind, name string) kernel.Token {
	sum := sha256.Sum256([]byte(string(a.User) + "\x00" + kind + "\x00" + name))
	return kernel.Token{Random: string(sum[:16])}
}

// Elsewhere returns the header of a command for a request that the client has numbered among the
// user's own, though it changes something else.
func Elsewhere(a Asker, req *pb.Request) kernel.Header {
	h := header(a, req)
	if h.Token.N != 0 {
		h.Token = tokenOf(&a, "number", fmt.Sprintf("%x %d", a.Instance, h.Token.N))
	}
	return h
}
