package leanmessage

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/node/internal/listeners/handover"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/internal/router/cursors"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
)

// Conn is a client's connection. [transport.LeanSocket] implements it.
type Conn interface {
	// Subprotocol returns the negotiated WebSocket subprotocol.
	Subprotocol() string
	// Origin returns the origin of the web page that opened the connection. It is empty for other clients.
	Origin() string
	// ReadMessage returns the next message. It is valid until the next call.
	ReadMessage() ([]byte, error)
	// WriteMessages sends messages in one write.
	WriteMessages(messages []transport.LeanMessage) error
	// SetReadDeadline sets a deadline for reads. SetSilence instead sets an idle timeout, which any incoming frame
	// resets, including a ping. The later call takes effect.
	SetReadDeadline(t time.Time) error
	SetSilence(d time.Duration) error
	// Ping pings the client, and reports whether it responded before ctx ended.
	Ping(ctx context.Context) bool
	// SetWriteDeadline bounds writes.
	SetWriteDeadline(t time.Time) error
	// SignedIn marks the connection as signed in.
	SignedIn()
	// RemoteAddr returns the client's address in human-readable form.
	RemoteAddr() string
	// Close sends the client a status and a reason, and ends the connection.
	Close(status int, reason string) error
}

// Tunnel is the connection of a client of a keyless edge.
type Tunnel interface {
	Conn
	// Serves reports whether the edge serves an app.
	Serves(app wire.AppID) bool
	// OnMove sets the function to call when the edge asks the client to move to another node.
	OnMove(f func())
}

// Host is the node that the frontend runs in.
type Host interface {
	frontend.Host
	// IsThere checks whether the session that holds a user's tag still has a live client, by querying that session's
	// node. It is called for a reconnecting device. If the client is gone, the session counts as lost, and the tag is
	// released shortly afterwards.
	IsThere(ctx context.Context, h Holder) bool
	// OnlineFor returns which of the given users are online and allow the reader to see that.
	OnlineFor(ctx context.Context, app wire.AppID, reader wire.UserID, users []wire.UserID) ([]wire.UserID, error)
	// Link subscribes a device to a user's push notifications, or unsubscribes it if l.Out is set.
	Link(ctx context.Context, l Link) error
}

// Link describes a user signing in or out on a device.
type Link struct {
	App    wire.AppID
	User   wire.UserID
	Device string // the device's push token, or the app's ID for it
	Out    bool
}

// Holder identifies the session that holds a tag, and the device that wants to take the tag.
type Holder struct {
	state.TagHolder

	App    wire.AppID
	User   wire.UserID
	ByWhom string // the reconnecting device; empty if it has no name
}

// Door is the protocol frontend that serves a node's LeanMessage clients.
//
// It only translates. Whatever LeanMessage needs of the data is a rule of the state machine, and so
// applies to native clients too. Session tokens are signed and carry the tag, the device and the
// client's capabilities. Rooms and wills are in the user's shard, and acknowledgements become cursors.
// So a client can reconnect to any node.
//
// A session opens in three steps, so that counts and live pushes meet exactly:
//
//  1. The frontend asks the user's shard whether they were signed out, which device has the tag, and
//     which room they are in. Then it replies.
//  2. Each shard reports, for the user's conversations that it holds, what is unread, what was edited,
//     and up to which offset that is true.
//  3. The session subscribes to each log from that offset.
//
// A session is not pushed its own messages, nor an entry of the user's log that a later reply has made
// obsolete. The protocol cannot tell a client that it is behind, so the frontend reads the log for it,
// in order, whenever its socket has room.
//
// A conversation query goes to the shards of the ids that it names, or of a member's conversations. Any
// other goes to all shards, each of which uses its column index or scans within the work limit.
type Door struct {
	host        Host
	opts        Options
	commands    commandTable
	entries     translators
	lastID      atomic.Uint64 // the last session ID assigned
	lastRequest atomic.Uint64
	acks        *cursors.Batcher
	rates       rates
	paging      paging
	faults      atomic.Int64 // commands that have panicked

	mu      sync.Mutex
	sockets map[*socket]struct{}
	tenants map[wire.AppID]*tenant
}

// New returns a node's LeanMessage frontend.
func New(host Host, opts Options) *Door {
	return &Door{
		host: host, opts: opts.withDefaults(), commands: newCommandTable(), entries: allTranslators(),
		sockets: map[*socket]struct{}{}, tenants: map[wire.AppID]*tenant{},
		acks: newAcks(host), paging: paging{slots: make(chan struct{}, maxPaging)},
	}
}

// leanSessionBit is set in the ID of every LeanMessage session, so that these IDs never collide with those of native
// sessions.
const leanSessionBit = 1 << 63

func (d *Door) nextID() uint64 { return leanSessionBit | d.lastID.Add(1) }

// Serve serves one connection until it ends.
func (d *Door) Serve(conn Conn) { d.serve(newSocket(d, conn)) }

// ServeTunnel is Serve for a client of a keyless edge.
func (d *Door) ServeTunnel(t Tunnel) {
	s := newSocket(d, t)
	s.tunnel = t
	t.OnMove(s.goaway)
	if s.movable, _ = t.(handover.Conn); s.movable != nil {
		s.movable.SetIdle(s.idle)
	}
	d.serve(s)
}

func (d *Door) serve(s *socket) {
	d.mu.Lock()
	d.sockets[s] = struct{}{}
	d.mu.Unlock()
	err := s.serve()
	d.mu.Lock()
	delete(d.sockets, s)
	d.mu.Unlock()
	d.opts.Logger.Debug("socket ended", "remote", s.conn.RemoteAddr(), "error", err)
}

func (d *Door) all() []*socket {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Collect(maps.Keys(d.sockets))
}

// Len returns how many sockets there are.
func (d *Door) Len() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return len(d.sockets)
}

// Goaway asks all clients to move to another node. Clients reconnect immediately, so it spreads the requests over the
// given duration to avoid a reconnect storm. It returns when that time is over. It skips tunneled clients whose
// sessions are being handed over.
func (d *Door) Goaway(within time.Duration) {
	all, began := d.all(), time.Now()
	for i, s := range all {
		time.Sleep(time.Until(began.Add(within * time.Duration(i) / time.Duration(len(all)))))
		if s.movable == nil || !s.movable.Leaving() {
			s.goaway()
		}
	}
	time.Sleep(time.Until(began.Add(within)))
}

// CloseAll closes all sockets, so that their clients connect again.
func (d *Door) CloseAll(reason string) {
	for _, s := range d.all() {
		s.close(statusGoingAway, reason)
	}
}

// Shed asks up to n clients that it has not asked before to go to another node.
func (d *Door) Shed(n int) {
	for _, s := range d.all() {
		if n > 0 && !s.shed.Swap(true) {
			s.goaway()
			n--
		}
	}
}
