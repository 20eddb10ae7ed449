package node

import (
	"context"
	"io"
	"io/fs"
	"log/slog"
	"net/http"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/internal/tracing"
	"github.com/quorate/quorate/node/gate"
	"github.com/quorate/quorate/node/internal/listeners/acme"
	"github.com/quorate/quorate/node/push"
	"github.com/quorate/quorate/node/session"
	"github.com/quorate/quorate/raftlog"
	"github.com/quorate/quorate/raftnet"
	"github.com/quorate/quorate/shard"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

// Env is what a node stands on: clock, disk and networks. On a machine it is
// [System]; a simulator hands in its own.
type Env struct {
	Wall clock.Wall
	FS   vfs.FS
	// Disk says how much of the disk under a directory is free.
	Disk func(dir string) (free, total uint64, err error)
	// Nodes is the network between nodes.
	Nodes PeerNetwork
	// Certificates are what the node shows to others, and whom it believes. Nil:
	// nothing has any.
	Certificates *Certificates
	// Ports takes the addresses of the listeners for clients before the node joins, and
	// has requests answered by starting until Clients is called. Nil: there are none
	// to take.
	Ports func(ctx context.Context, starting http.Handler) (io.Closer, error)
	// Clients opens the listeners for clients, which hand each connection to serve.
	Clients func(ctx context.Context, serve func(transport.ClientConn), web WebHandlers) (ClientDoors, error)
	// Web is what browsers get of Config.Web. Nil: nothing.
	Web fs.FS
	// ChatPage has the files for Config.ChatPage. Nil: there are none.
	ChatPage fs.FS
	// Gossip joins the nodes' gossip. Nil: there is none.
	Gossip func(self cluster.Presence, seeds func() []string) (cluster.Gossip, error)
	// Meta opens the stores of the meta group in a directory.
	Meta func(dir string, fatal func(error)) (cluster.Stores, io.Closer, error)
	// DiskOp is called before and after each synced write, outside all locks: a
	// simulator makes it take time. Nil: nothing.
	DiskOp func()
	// Stores, Replicas and Sessions tune the node's stores, its replicas and the
	// sessions of clients, where they are not zero. What the node itself sets in
	// them is overwritten.
	Stores   raftlog.Options
	Replicas shard.Options
	Sessions session.Options
	// Raft puts something between the replicas of all shards and the network
	// that carries their frames, of which some may be lost. Nil: nothing.
	Raft func(raftnet.Network) raftnet.Network
	Listeners
	Machine
	// Tracer records the spans of messages. Nil: tracing is off.
	Tracer *tracing.Tracer
	// Collect collects garbage, for [sessions]. Nil: the runtime alone decides
	// when.
	Collect func()
	// Fatal ends the process, with a reason for people. It is called when a
	// store failed or hangs, or when a replica would fork.
	Fatal  func(error)
	Logger *slog.Logger

	public *acme.Server // of the client ports; nil unless the node runs on a machine
	warmUp func()       // builds the process's lookup tables; nil: their first use does

	bucketTransport http.RoundTripper // to the store of Config.Files; nil: the network
}

// Listeners observe what happens in the node.
type Listeners struct {
	// Waiting is called every few seconds while the node cannot start without its peers. It may be nil.
	Waiting func(reason string)
	// LeaderChanged is told what this node's replicas know of their leaders, as
	// [shard.Options] says. Nil: nobody is told.
	LeaderChanged func(cluster.Life, shard.Leadership)
	// Outlets returns who is told what happens in an app's conversations, beside those
	// whom the app has named: always the same ones. Nil: nobody.
	Outlets func(wire.AppID) []eventsink.Sink
	// ObjectEvents gets the events for the after-hooks of all apps, in place of their engines. An error
	// has the event delivered again. Nil: the engines get them.
	ObjectEvents func(context.Context, wire.AppID, *document.Event) error
	// Gates returns who looks at an app's messages before they are stored, beside those
	// that the app has chosen. Nil: nobody.
	Gates func(wire.AppID) []gate.Gate
	// Push says where push services are. Nil: where they really are.
	Push *push.Options
}

// PeerNetwork connects nodes.
type PeerNetwork interface {
	mux.Dialer
	// Listen accepts the other nodes' connections.
	Listen(ctx context.Context) (transport.NodeListener, error)
}

// ClientDoors are the open listeners for clients.
type ClientDoors interface {
	// Addresses says where they are: of HTTP and of QUIC, as host:port.
	Addresses() (web, quic string)
	Metrics() transport.EdgeMetrics
	Close() error
}

// Machine is what a process may use of its machine.
type Machine struct {
	// Processors is how many processors, which is not how many of Go's threads it has.
	// Default: as many as those.
	Processors int
	// Memory is how many bytes. Indexes and the row cache get a part of it. Default: as little as they need.
	Memory uint64
	// DecodedRows is how many rows of each kind a shard keeps decoded. Default: thousands.
	DecodedRows int
	// Version names the program, for people.
	Version string
}
