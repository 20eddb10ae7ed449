package cluster

import (
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"io"
	"log/slog"

	"github.com/quorate/quorate/wire"
)

// App is a tenant. Its users and conversations are isolated from those of other apps.
type App struct {
	ID        wire.AppID        `json:"id"`
	Name      string            `json:"name,omitempty"` // display name
	Key       Secret            `json:"key"`            // signs users in
	MasterKey Secret            `json:"master_key"`     // grants full access to the app
	Settings  map[string]string `json:"settings,omitempty"`

	// The fields below are set only after a key was rotated or added; see RenewAppKey.

	KeySince       int64    `json:"key_since,omitempty"`        // see AppKey.Since
	MasterKeySince int64    `json:"master_key_since,omitempty"` // see AppKey.Since
	OlderKeys      []AppKey `json:"older_keys,omitempty"`       // replaced keys, newest first; valid until withdrawn

	SigningKeys []AppKey `json:"signing_keys,omitempty"` // used only to sign users in; newest first

	ProviderKeys *ProviderKeys `json:"provider_keys,omitempty"` // nil until they are fetched; see SetProviderKeys
	Erased       *ErasedUsers  `json:"erased,omitempty"`        // nil until the first MarkErased
}

// Secret is a key that is redacted when printed or logged. Convert it to a string to get its value.
type Secret string

// String hides the secret.
func (Secret) String() string { return "[secret]" }

// GoString hides the secret from %#v.
func (Secret) GoString() string { return "[secret]" }

// LogValue hides the secret from logs.
func (Secret) LogValue() slog.Value { return slog.StringValue("[secret]") }

// NewApp returns an app with a random id and random keys. Pass crypto/rand.Reader as random, except in tests.
func NewApp(random io.Reader, name string) (App, error) {
	id := make([]byte, 12)
	if _, err := io.ReadFull(random, id); err != nil {
		return App{}, fmt.Errorf("make an app id: %w", err)
	}
	key, err := newSecret(random)
	if err != nil {
		return App{}, err
	}
	master, err := newSecret(random)
	if err != nil {
		return App{}, err
	}
	return App{ID: wire.AppID(hex.EncodeToString(id)), Name: name, Key: key, MasterKey: master}, nil
}

// newSecret returns 192 random bits as 32 base64url characters. It retries if the first character is a dash, because a
// command line would parse the key as a flag.
func newSecret(random io.Reader) (Secret, error) {
	b := make([]byte, 24)
	for {
		if _, err := io.ReadFull(random, b); err != nil {
			return "", fmt.Errorf("make a key: %w", err)
		}
		if s := base64.RawURLEncoding.EncodeToString(b); s[0] != '-' {
			return Secret(s), nil
		}
	}
}
