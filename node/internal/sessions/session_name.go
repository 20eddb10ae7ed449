package sessions

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
)

// clientDigits is how many hex digits at the start of a native session's name identify its client.
const clientDigits = 12

// nativeName returns a new name for a session of one run of a client, on one device.
func nativeName(instance []byte, device string) string {
	sum := sha256.Sum256(slices.Concat(instance, []byte(device)))
	return hex.EncodeToString(sum[:])[:clientDigits] + newName()[clientDigits:]
}

// sameClient reports whether two sessions belong to the same run of a client.
func sameClient(a, b string) bool {
	return len(a) > clientDigits && len(b) > clientDigits && a[:clientDigits] == b[:clientDigits]
}
