// Package handover has what a tunnel, the LeanMessage frontend and the session registry share to move a
// connection's sessions to another storage node, while its client stays connected to a keyless edge.
//
// The sessions' state travels through the edge, which is not trusted. So it is signed with the app's master key.
package handover

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"strings"

	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// ErrPaused is the result of the read behind the last frame for this node. [Conn.HandOver] should follow.
var ErrPaused = errors.New("handover: the edge holds the client's frames for another node")

// Conn is a tunneled connection, as its frontend sees it.
type Conn interface {
	// SetIdle sets what reports that the client waits for no response. Call it before the first read.
	SetIdle(idle func() bool)
	// Leaving reports whether the node is moving its tunnels, so that the client need not be sent away.
	Leaving() bool
	// Inherited returns the state from the previous node, or nil for a new connection. Call it before the first read.
	Inherited() ([]byte, error)
	// HandOver sends the state behind all that was written, and reports whether another node has resumed it.
	HandOver(state []byte) bool
}

// Registry records sessions that move. Neither method calls a hook or reports a loss.
type Registry[Session any] interface {
	// MovedIn adds a session that another node has run so far.
	MovedIn(s Session)
	// MovedOut removes a session that another node runs now.
	MovedOut(s Session)
}

// NextName returns a session's name on its next node. It differs, so that the loss of the previous node releases nothing.
func NextName(name string) string { return FirstName(name) + "." + rand.Text()[:12] }

// FirstName returns the name with which a session has opened.
func FirstName(name string) string {
	first, _, _ := strings.Cut(name, ".")
	return first
}

// Signed is a connection's state, encoded as
//
//	| app | signature | body |
type Signed struct {
	App             wire.AppID
	signature, body []byte
}

// Sign encodes a body with its signature.
func Sign(app wire.AppID, masterKey string, body []byte) []byte {
	return append(bin.AppendString(bin.AppendString(nil, app), signature(app, masterKey, body)), body...)
}

// Decode splits what Sign has encoded. [Signed.Verify] refuses the result of any other input.
func Decode(encoded []byte) Signed {
	r := bin.NewReader(encoded)
	return Signed{App: wire.AppID(r.String()), signature: r.Bytes(), body: r.Rest()}
}

// Verify returns the body if one of the keys has signed it.
func (s Signed) Verify(masterKeys []string) (body []byte, ok bool) {
	for _, key := range masterKeys {
		if key != "" && hmac.Equal(s.signature, signature(s.App, key, s.body)) {
			return s.body, true
		}
	}
	return nil, false
}

// signature has a prefix that no token begins with. Raise its number if older nodes would misread the body.
func signature(app wire.AppID, masterKey string, body []byte) []byte {
	mac := hmac.New(sha256.New, []byte(masterKey))
	mac.Write(bin.AppendString([]byte("\x00handover 1"), app))
	mac.Write(body)
	return mac.Sum(nil)
}
