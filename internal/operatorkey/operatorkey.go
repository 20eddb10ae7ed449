// Package operatorkey defines the text format of an operator key: a named secret with which a person administers a
// cluster. Both nodes and clients use this package.
package operatorkey

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"strings"
)

// Prefix begins every operator key, so that secret scanners can find one.
const Prefix = "qop_"

const randomBytes = 32

// New returns a random key.
func New() string {
	var random [randomBytes]byte
	_, _ = rand.Read(random[:]) // never fails
	return Prefix + base64.RawURLEncoding.EncodeToString(random[:])
}

// Is reports whether a secret has the form of an operator key.
func Is(secret string) bool {
	return strings.HasPrefix(secret, Prefix) && len(secret) == len(Prefix)+base64.RawURLEncoding.EncodedLen(randomBytes)
}

// Hash returns the hash of a key. A cluster stores only this hash, and never the key. Keys are random and cannot be
// guessed, so a fast hash is enough.
func Hash(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:])
}

// ModeratorHash is like [Hash] for a moderator's key, which is an operator key with limited rights. A release without
// moderator support computes only [Hash]. Such a release finds no match for a moderator's key, so it cannot mistake the
// key for one with full rights.
func ModeratorHash(key string) string { return Hash("moderator " + key) }

// Token returns an access token for the holder of an operator key. The token signs in as the given user, or as the app
// itself if the user is empty. The token contains the key itself instead of a signature. A node has only the key's
// hash, so it would be unable to verify a signature.
func Token(key, user string) string { return key + " " + user }

// ParseToken reverses [Token]. It returns false for any other kind of token.
func ParseToken(token string) (key, user string, ok bool) {
	key, user, _ = strings.Cut(token, " ")
	return key, user, Is(key)
}
