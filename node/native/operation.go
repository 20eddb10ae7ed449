package native

import (
	"crypto/sha256"
	"fmt"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire/pb"
)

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
