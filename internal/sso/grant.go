package sso

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"

	"github.com/quorate/quorate/internal/oidc"
)

// grantVersion is the first byte of a sealed grant.
const grantVersion = 1

// Seal encrypts a grant with the secret of its session. The cluster stores only the secret's hash, so nobody can read
// the provider's tokens from a disk. Each call gives another text.
func Seal(g oidc.Grant, secret string) string {
	plain, _ := json.Marshal(g) // strings and times of this era always encode
	return base64.RawURLEncoding.EncodeToString(grantCipher(secret).Seal([]byte{grantVersion}, nil, plain, nil))
}

// Open reverses [Seal].
func Open(sealed, secret string) (g oidc.Grant, _ error) {
	data, err := base64.RawURLEncoding.DecodeString(sealed)
	if err != nil || len(data) == 0 || data[0] != grantVersion {
		return g, errors.New("the session's grant has an unknown format")
	}
	plain, err := grantCipher(secret).Open(nil, nil, data[1:], nil)
	if err == nil {
		err = json.Unmarshal(plain, &g)
	}
	return g, err
}

func grantCipher(secret string) cipher.AEAD {
	key := sha256.Sum256([]byte("grant " + secret)) // the secret is random, and its stored hashes have other prefixes
	block, _ := aes.NewCipher(key[:])               // the key has a valid size
	aead, _ := cipher.NewGCMWithRandomNonce(block)  // the block is AES
	return aead
}
