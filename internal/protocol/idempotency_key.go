package protocol

import (
	"crypto/sha256"

	"github.com/quorate/quorate/shard/kernel"
)

// idempotencyKey derives a key from a name that is unique among one user's commands.
func idempotencyKey(c *Caller, kind, name string) kernel.Token {
	sum := sha256.Sum256([]byte(string(c.User) + "\x00" + kind + "\x00" + name))
	return kernel.Token{Random: string(sum[:16])}
}
