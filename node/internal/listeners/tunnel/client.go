package tunnel

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

// moveTimeout is how long a client that was asked to move has before [Client.Shed] may disconnect it.
const moveTimeout = 5 * time.Second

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
	load     map[wire.NodeID]int       // how many of them each storage node has
	native   int                       // how many are native and signed in
	slow     map[wire.NodeID]time.Time // until when a storage node is tried after the others
	stopping bool
	closed   bool
}

// NewClient returns a client without tunnels.
func NewClient(opts ClientOptions) *Client {
	return &Client{opts: opts, sessions: map[uint64]*session{}, load: map[wire.NodeID]int{}, slow: map[wire.NodeID]time.Time{}}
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
			_ = s.stream.Load().Close()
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
		streams = append(streams, s.stream.Load())
	}
	c.mu.Unlock()
	for _, stream := range streams {
		_ = stream.Close()
	}
	return nil
}
