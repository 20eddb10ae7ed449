// Package sessionname determines from the names of two sessions whether the same client opened both. Replicas use the
// result when they apply Raft commands, so all nodes must get the same result. The format of a name must therefore not
// change without a new format level (a cluster-wide version of the durable formats).
package sessionname

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
)

// clientDigits is how many hex digits at the start of a session's name identify its client. Only sessions of Quorate's
// own (native) protocol have such names.
const clientDigits = 12

// OfClient turns a random session name into a name that identifies the client. It replaces the start of the name with a
// hash of the parameters device and instance. The instance is the id of one run of the client.
func OfClient(random string, instance []byte, device string) string {
	sum := sha256.Sum256(slices.Concat(instance, []byte(device)))
	return hex.EncodeToString(sum[:])[:clientDigits] + random[clientDigits:]
}

// SameClient reports whether two sessions belong to the same run of a client.
func SameClient(a, b string) bool {
	return len(a) > clientDigits && len(b) > clientDigits && a[:clientDigits] == b[:clientDigits]
}
