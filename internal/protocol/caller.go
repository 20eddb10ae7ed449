package protocol

import (
	"fmt"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// Caller is the user, or the app itself, on whose behalf a request runs.
type Caller struct {
	App      wire.AppID
	User     wire.UserID // empty for the app itself
	Instance [16]byte    // identifies the client instance; with the request's number it forms the idempotency key
	Origin   kernel.Origin

	Device string // of the caller's session; empty without a session, or if it names none
	Login  int64  // of the caller's session, see [state.Devices.Login]; 0 without a session

	Key  string      // the idempotency key of a caller without a session
	Face *state.Face // the name and avatar of the user's profile; nil without a profile

	Operator bool // an operator key has authenticated the request
}

// Asker is the released name of [Caller]. Structs that embed it keep that field name.
type Asker = Caller

// Header returns the header of the command for a request, with its idempotency key.
func Header(c *Caller, req *pb.Request) kernel.Header {
	h := kernel.Header{App: c.App, Actor: c.User, Origin: c.Origin, Age: uint64(req.GetAgeMillis())}
	switch id := req.GetSendMessage().GetClientId(); {
	case id != "":
		h.Token = state.ClientIDToken(c.User, id)
	case Idempotent(req):
	case c.Key != "":
		h.Token = idempotencyKey(c, "key", c.Key)
	case req.GetN() > 0:
		h.Token = kernel.Token{Instance: c.Instance, N: req.GetN()}
	}
	return h
}

// Idempotent reports whether a request's command is harmless to repeat, so that no idempotency key is stored.
func Idempotent(req *pb.Request) bool {
	if r := req.GetAppendMessage(); r != nil {
		return r.At != nil
	}
	return req.GetSendReceipts() != nil
}

// FollowUpHeader is [Header] for a command that changes the caller's own rows, although the client took its number from
// a conversation's counter.
func FollowUpHeader(c Caller, req *pb.Request, id wire.ConversationID) kernel.Header {
	h := Header(&c, req)
	if h.Token.N != 0 {
		h.Token = idempotencyKey(&c, "follow-up", fmt.Sprintf("%x %d %s", c.Instance, h.Token.N, id))
	}
	return h
}

// ForeignHeader is [Header] for a command that changes rows other than the caller's own, although the client took its
// number from the user's counter.
func ForeignHeader(c Caller, req *pb.Request) kernel.Header {
	h := Header(&c, req)
	if h.Token.N != 0 {
		h.Token = idempotencyKey(&c, "number", fmt.Sprintf("%x %d", c.Instance, h.Token.N))
	}
	return h
}
