package admission

import (
	"time"

	"github.com/quorate/quorate/wire"
)

// Request describes work that needs a permit.
type Request struct {
	App   wire.AppID
	User  wire.UserID // empty: the app's back end
	Class Class
	// Patience is how long it waits in all, for a protocol whose clients do not retry by themselves.
	// If it is 0, a request that has no chance is refused at once.
	Patience time.Duration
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
	maxWaiting int // of one app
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
