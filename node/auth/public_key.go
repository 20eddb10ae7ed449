package auth

import (
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/wire"
)

// ErrPublicKey is returned, together with ErrRefused, for a token that was signed with an app key that is public (see
// [KeyIsPublic]). The error's text may be shown to the client, because the signature proves that the client holds the
// key.
var ErrPublicKey = errors.New(`the app key is public (key.public or a leanmessage.sign setting is on) and signs no token: ` +
	`use a signing key ("quorate app key new --signing") or the master key`)

const (
	// SettingKeyPublic is the setting that declares an app's key public.
	SettingKeyPublic = "key.public"

	// signSettings is the prefix of the settings that require signatures in the LeanMessage protocol. An app that turns
	// on one of these settings ships its key inside its clients.
	signSettings = "leanmessage.sign."
)

// KeyIsPublic reports whether an app with these settings ships its key to its users, as
// LeanCloud apps do. A public key identifies the app and proves nothing about the caller.
func KeyIsPublic(settings map[string]string) bool {
	for name, value := range settings {
		if (name == SettingKeyPublic || strings.HasPrefix(name, signSettings)) && IsOn(value) {
			return true
		}
	}
	return false
}

// IsOn reports whether the value of a boolean setting switches it on.
func IsOn(value string) bool { return value == "on" || value == "true" || value == "1" }

// signedByPublicKey reports whether the app key is public, and the token is validly signed with it.
func (k Keys) signedByPublicKey(app wire.AppID, token string, now time.Time) bool {
	return k.Public && slices.ContainsFunc(k.appKeys(), func(secret string) bool {
		_, err := parse(app, secret, token, now)
		return err == nil
	})
}
