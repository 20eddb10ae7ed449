// Package sessionname determines from the names of two sessions whether the same client opened both. Raft apply depends
// on the result, so the format of a name may change only with a format level.
package sessionname

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
)

// clientDigits is how many hex digits at the start of a native session's name identify its client.
const clientDigits = 12

// OfClient returns a session name. It replaces the start of a random name with a hash that identifies one run of a
// client on one device.
func OfClient(random string, instance []byte, device string) string {
	sum := sha256.Sum256(slices.Concat(instance, []byte(device)))
	return hex.EncodeToString(sum[:])[:clientDigits] + random[clientDigits:]
}

// SameClient reports whether two sessions belong to the same run of a client.
func SameClient(a, b string) bool {
	return len(a) > clientDigits && len(b) > clientDigits && a[:clientDigits] == b[:clientDigits]
}
