package tunnel

import (
	"cmp"
	"context"
	"encoding/json"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/peer"
	"github.com/quorate/quorate/node/internal/tasks"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

const (
	// acceptTimeout is how long one storage node has to accept a tunnel, and openTimeout all together.
	acceptTimeout, openTimeout = 2 * time.Second, 5 * time.Second
	// moveTimeout is how long a client that was asked to move has before [Client.Shed] may disconnect it.
	moveTimeout = 5 * time.Second
)

var errNoStorage = wire.Errorf(wire.CodeUnavailable, "", "this edge reaches no storage node that accepts clients")

// ClientOptions are the dependencies of a [Client].
type ClientOptions struct {
	Mux   *mux.Mux
	Table func() *cluster.Table
	// Tasks must end after the listeners for clients.
	Tasks *tasks.Scope
}

// Client is an edge's end of all tunnels.
type Client struct {
	opts ClientOptions

	mu       sync.Mutex
	sessions map[uint64]*session // by id
	lastID   uint64
	load     map[wire.NodeID]int // how many of them each storage node has
	native   int                 // how many are native and signed in
	stopping bool
	closed   bool
}

// NewClient returns a client without tunnels.
func NewClient(opts ClientOptions) *Client {
	return &Client{opts: opts, sessions: map[uint64]*session{}, load: map[wire.NodeID]int{}}
}

// open returns a stream that a storage node has accepted.
func (c *Client) open(ctx context.Context, o opening) (*mux.Stream, wire.NodeID, error) {
	ctx, cancel := context.WithTimeout(ctx, openTimeout)
	defer cancel()
	body, _ := json.Marshal(o) // strings always encode
	for _, id := range c.candidates(o.Protocol != protocolHTTP) {
		if stream, err := c.opts.Mux.Open(ctx, id, route.MethodTunnel, body); err == nil && accepted(ctx, stream) {
			return stream, id, nil
		}
	}
	return nil, "", errNoStorage
}

// accepted waits for the first message, and closes the stream if it reports false.
func accepted(ctx context.Context, stream *mux.Stream) bool {
	ctx, cancel := context.WithTimeout(ctx, acceptTimeout)
	defer cancel()
	inTime := context.AfterFunc(ctx, func() { _ = stream.Close() })
	first, _ := stream.Recv()
	if inTime() && len(first) > 0 && first[0] == kindAccepted {
		return true
	}
	_ = stream.Close()
	return false
}

// candidates returns the storage nodes, best first. Sessions stay, so they go where this edge has the
// fewest, which also refills a node after its restart. Requests are spread at random.
func (c *Client) candidates(lasting bool) []wire.NodeID {
	var ids []wire.NodeID
	rank := map[wire.NodeID]int{}
	for _, n := range peer.Members(c.opts.Table()) {
		ids = append(ids, n.ID)
		switch link := c.opts.Mux.Connect(n.ID); {
		case !link.Connected:
			rank[n.ID] = 3
		case n.State != cluster.NodeJoined:
			rank[n.ID] = 2
		case !link.Direct(): // its streams end when a direct link replaces it
			rank[n.ID] = 1
		}
	}
	rand.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	c.mu.Lock()
	defer c.mu.Unlock()
	slices.SortStableFunc(ids, func(a, b wire.NodeID) int {
		if rank[a] == rank[b] && lasting {
			return cmp.Compare(c.load[a], c.load[b])
		}
		return cmp.Compare(rank[a], rank[b])
	})
	return ids
}

// add reports false after Close.
func (c *Client) add(s *session) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.lastID++
	s.id, c.sessions[c.lastID] = c.lastID, s
	c.load[s.node]++
	return !c.closed
}

func (c *Client) markSignedIn(s *session) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !s.signedIn.Swap(true) && s.lean == nil {
		c.native++
	}
}

func (c *Client) remove(s *session) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.sessions, s.id)
	c.load[s.node]--
	if s.signedIn.Load() && s.lean == nil {
		c.native--
	}
}

// Len returns the number of tunneled connections, in both protocols.
func (c *Client) Len() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.sessions)
}

// Native returns the number of tunneled native sessions.
func (c *Client) Native() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.native
}

// signedIn returns the connections whose clients can be told something.
func (c *Client) signedIn() (all []*session) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.sessions {
		if s.signedIn.Load() {
			all = append(all, s)
		}
	}
	return all
}

// Advertise has all native clients told of the edges again.
func (c *Client) Advertise() {
	for _, s := range c.signedIn() {
		s.hint(kindAdvertise)
	}
}

// Goaway has all clients asked to move, spread over the time given. It returns when the last was asked.
func (c *Client) Goaway(ctx context.Context, within time.Duration) {
	all, began := c.signedIn(), time.Now()
	for i, s := range all {
		if clock.Sleep(ctx, time.Until(began.Add(within*time.Duration(i)/time.Duration(len(all))))) != nil {
			return
		}
		s.hint(kindMove)
	}
}

// Shed has up to n more clients asked to move, and returns how many. With force, it also disconnects up
// to n that were asked in vain. Only one goroutine may call it.
func (c *Client) Shed(n int, force bool) (asked int) {
	closed := 0
	for _, s := range c.signedIn() {
		switch {
		case s.asked.IsZero() && asked < n:
			s.hint(kindMove)
			s.asked, asked = time.Now(), asked+1
		case force && !s.asked.IsZero() && closed < n && time.Since(s.asked) > moveTimeout:
			_ = s.stream.Close()
			closed++
		}
	}
	return asked
}

// Stopping records that the edge is shutting down. Clients that leave from now on are about to
// connect elsewhere, so their sessions get the grace of a lost edge.
func (c *Client) Stopping() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stopping = true
}

func (c *Client) isStopping() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.stopping
}

// Close ends the tunnels of all connections, and refuses new ones. The listeners wait for their goroutines.
func (c *Client) Close() error {
	var streams []*mux.Stream
	c.mu.Lock()
	c.closed = true
	for _, s := range c.sessions {
		streams = append(streams, s.stream)
	}
	c.mu.Unlock()
	for _, stream := range streams {
		_ = stream.Close()
	}
	return nil
}
