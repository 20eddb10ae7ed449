package admission

import (
	"time"

	"github.com/quorate/quorate/wire"
)

// Request describes work that needs a permit.
type Request struct {
	App   wire.AppID
	User  wire.UserID // empty: the app's back end, or a sign-in's unknown user
	Class Class
	// Patience is how long it waits in all, for a protocol whose clients do not retry by themselves.
	// If it is 0, a request that has no chance is refused at once.
	Patience time.Duration
	// Conversation is where a message is to be stored. It is empty for other requests.
	Conversation string

	bestRank float32 // of a patient request that tries again, so that it keeps its place
}

// Each class has two lanes: one for an app's users, and one for its back end. The back end works for all
// users, so ranked among them it would always be the last.
const (
	lanes = 2 * int(classes)
	// backEndWeight is the weight of the back end's lane, relative to the users'.
	backEndWeight = 0.25
)

func (r *Request) fromBackEnd() bool { return r.User == "" && r.Class != SignIn }

func (r *Request) lane() int {
	if r.fromBackEnd() {
		return int(classes + r.Class)
	}
	return int(r.Class)
}

func (r *Request) weight() float64 {
	if r.fromBackEnd() {
		return backEndWeight * classRules[r.Class].weight
	}
	return classRules[r.Class].weight
}

// Class is the priority of a request among those of its app.
type Class uint8

// The classes.
const (
	Messages Class = iota // and other changes that a user makes
	SignIn
	Reads   // and subscriptions
	Signals // read marks, presence and typing
	Bulk    // searches, scans and batches
	classes
)

// classRule declares how the requests of a class wait.
type classRule struct {
	// weight is its share of an app's permits while other classes wait too. With strict priorities, a
	// flood of messages would keep all users of the app from signing in.
	weight     float64
	maxWait    time.Duration
	maxWaiting int // in one lane of one app
	// Refused clients are spread over at least minSpread, and at most maxSpread.
	minSpread, maxSpread time.Duration
}

// MaxWait is how long a request waits for its turn. A session reads nothing meanwhile, not even a
// ping, so it is well below the 2 s after which the Go client leaves a silent node.
const MaxWait = 500 * time.Millisecond

//nolint:gochecknoglobals // a lookup table
var classRules = [classes]classRule{
	Messages: {16, MaxWait, 256, 200 * time.Millisecond, 10 * time.Second},
	// A refused sign-in costs a new connection, so more of them wait, for half of the Go client's timeout.
	SignIn:  {4, time.Second, 4096, time.Second, 20 * time.Second},
	Reads:   {4, MaxWait, 256, 200 * time.Millisecond, 10 * time.Second},
	Signals: {2, MaxWait, 256, 200 * time.Millisecond, 10 * time.Second},
	Bulk:    {1, MaxWait, 256, time.Second, 20 * time.Second},
}
