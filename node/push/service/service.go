package service

import (
	"context"
	"encoding/json"
	"strings"
	"time"
)

// Outcome is what came of a notice to one token.
type Outcome uint8

// What can come of it, and what it means for the token, or for all of them.
const (
	Sent        Outcome = iota + 1 // the service has it, which proves no display
	Dead                           // the token will never work again
	Wait                           // to be tried again, after a delay
	Credentials                    // a key, a secret, or a right is wrong: nobody gets anything until the app's settings change
	Size                           // the notice is too large
	Quota                          // no more of this kind today
	Wrong                          // the service cannot read the request; it is not worth a second try
)

// Notice is what a person shall see, or an app learn, in words that all services have.
type Notice struct {
	// ID is one for everything that tells the same: what is sent again shows once, where
	// the service can do that.
	ID     string
	Group  string // what belongs together on the screen, such as a conversation
	Title  string
	Text   string
	Sound  string
	Silent bool // for the app alone: shows nothing
	Call   bool // an incoming call: where the service can wake the app, the app shows it
	Urgent bool // a withdrawal that must wake the device, because it ends a ring

	// SoundFile is Sound if that is known to name a file in the app on every platform. Makers' services get only this.
	SoundFile string
	// Channel is one of the app's on Android, in place of that of the credentials.
	Channel string
	// Withdraws has the ids of notices that this one, which is silent, takes back. It is for the services
	// of which [Withdraws] says so.
	Withdraws []string

	Badge *int // the number at the app's icon
	More  bool // one more than there was, if the service counts by itself and Badge is nil

	Data  map[string]json.RawMessage // the app's own keys
	Own   map[string]json.RawMessage // in the words of this service; they win
	Until time.Time                  // not worth delivering later; zero: as long as the service keeps it
}

// androidSound returns the name of SoundFile among the raw resources of an Android app.
func (n *Notice) androidSound() string {
	name, _, _ := strings.Cut(n.SoundFile, ".")
	return name
}

// Withdraws tells whether a kind of service takes notices back, or wakes the app so that it can. Browsers
// want to show something for each push, and the other makers wake no app.
func Withdraws(kind string) bool {
	return kind == "apns" || kind == "fcm" || kind == "harmony" || kind == "webhook"
}

// FieldVoIP is set among the fields of a token from Apple's PushKit.
const FieldVoIP = "voip"

// Token is a device, in the words of its service.
type Token struct {
	Value string
	// Fields are what only some services want, such as the topic of an Apple device or
	// the keys of a browser.
	Fields map[string]string
}

// Answer is what a service said of one token.
type Answer struct {
	Outcome  Outcome
	Doubtful bool          // Dead, but a wrong configuration gets the same answer
	PerToken bool          // Wait, and the service has said that the cause is this token alone
	After    time.Duration // Wait: not earlier; 0: the service did not say
	Died     time.Time     // Dead: since when, if the service said so
	Code     string        // as the service wrote it
	Detail   string        // for the operator, without secrets
}

// Service sends to the devices of one maker, with one set of credentials. Its methods may
// be called from any goroutine.
type Service interface {
	// Send sends a notice to at most Most tokens, and answers in their order.
	Send(ctx context.Context, n *Notice, tokens []Token) []Answer
	// Most is how many tokens one request of the service takes.
	Most() int
	// Close ends its connections, when no Send runs.
	Close()
}
