package load

import (
	"context"
	"net/http"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/wire"
)

// World is what the clients need of the run they are in.
type World interface {
	// Dial signs in at the node with this number, from 0 on, and knows the
	// others from then. The world fills in servers, app, key and dialer, and sets
	// ManualDelivery; change sets the user and the rest.
	Dial(ctx context.Context, at int, change func(*client.Options)) (*client.Client, error)

	// Alive tells whether a node's power is on. What a client gets from a node
	// after its power was cut does not count.
	Alive(node wire.NodeID) bool

	// Nodes returns how many nodes there are.
	Nodes() int

	// Visit does something with the objects as the node with this number has them for
	// its own callers. It returns false if the node does not serve, or dies before do has
	// ended: then do may go on, and nothing that it does counts.
	Visit(ctx context.Context, at int, do func(context.Context, data.Store)) (wire.NodeID, bool)

	// Ask has the node with this number answer a request of the app itself, as from its port for
	// clients.
	Ask(at int, r *http.Request) *Answer

	// App is whose objects they are.
	App() wire.AppID
}

// Answer is a node's answer to an HTTP request. Its status is 0 if the node does not serve, or died
// meanwhile.
type Answer struct {
	Node   wire.NodeID
	Status int
	Body   []byte
}

// Options say how much the clients do. Zero values have defaults.
type Options struct {
	Seed          uint64
	Users         int           // default 6
	Devices       int           // at most so many a user, default 2
	Conversations int           // made at the start, default 4
	Operations    int           // of all clients together, default 2500
	Pause         time.Duration // between two operations of a client, on average; default 160ms
	Timeout       time.Duration // of a call, at most; default 8s
	Settle        time.Duration // for subscriptions to converge at the end; default 15s
	Keepers       int           // of objects, default 3
	NoObjects     bool          // no keepers, for a world that cannot Visit
	Keeping       time.Duration // between two operations of a keeper, on average; default 500ms
	Clerks        int           // who keep files, default 2
	Filing        time.Duration // between two operations of a clerk, on average; default 1s
	Chatting      time.Duration // between two operations of a chatter, on average; default 700ms
	Watching      time.Duration // between two reads of a watcher, at most; default 24ms
}

func (o Options) withDefaults() Options {
	o.Users = orDefault(o.Users, 6)
	o.Devices = orDefault(o.Devices, 2)
	o.Conversations = orDefault(o.Conversations, 4)
	o.Operations = orDefault(o.Operations, 2500)
	o.Pause = orDefault(o.Pause, 160*time.Millisecond)
	o.Timeout = orDefault(o.Timeout, 8*time.Second)
	o.Settle = orDefault(o.Settle, 15*time.Second)
	o.Keepers = orDefault(o.Keepers, 3)
	o.Keeping = orDefault(o.Keeping, 500*time.Millisecond)
	o.Clerks = orDefault(o.Clerks, 2)
	o.Filing = orDefault(o.Filing, time.Second)
	o.Chatting = orDefault(o.Chatting, 700*time.Millisecond)
	o.Watching = orDefault(o.Watching, 24*time.Millisecond)
	return o
}

func orDefault[T int | time.Duration](v, usual T) T {
	if v <= 0 {
		return usual
	}
	return v
}
