package mux

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/optional"
	"github.com/quorate/quorate/raftnet"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
)

// Mux is a node's connections to all other nodes. It is a raftnet.Network.
type Mux struct {
	self     wire.NodeID
	cluster  string
	listener Listener
	dialer   Dialer
	resolver Resolver
	handler  Handler
	opts     Options
	began    time.Time
	counters counters
	edges    sync.Map // the wire.NodeID of each peer that has shown an edge's certificate

	processID    uint64           // never 0
	firstContact func() time.Time // when it was first called
	duplicates   duplicates

	receivers atomic.Pointer[map[wire.ShardID]func(wire.NodeID, []byte)] // replaced, never changed

	mu struct {
		sync.RWMutex
		peers  map[wire.NodeID]*peer
		starts []func(context.Context) // goroutines that Run is to start
		closed bool
	}
	started chan struct{} // starts is not empty; one hint is enough

	entering sync.Once
	entered  chan struct{} // closed once this process may have links
}

var (
	_ raftnet.Network             = (*Mux)(nil)
	_ optional.Links[wire.NodeID] = (*Mux)(nil)
)

// New returns the mux of a node, which does nothing until Run.
//
//nolint:revive // collaborators are positional parameters, and there are five of them
func New(self wire.NodeID, cluster string, listener Listener, dialer Dialer, resolver Resolver, handler Handler,
	opts Options,
) (*Mux, error) {
	if err := wire.ValidID(string(self)); err != nil {
		return nil, fmt.Errorf("node id %q %w", string(self), err)
	}
	m := &Mux{
		self: self, cluster: cluster, listener: listener, dialer: dialer, resolver: resolver, handler: handler,
		opts: opts.withDefaults(), began: time.Now(), started: make(chan struct{}, 1),
		entered: make(chan struct{}), processID: rand.Uint64() | 1, firstContact: sync.OnceValue(time.Now),
		duplicates: duplicates{cleared: map[wire.NodeID]clearance{}},
	}
	if !opts.Apart {
		m.Enter()
	}
	m.mu.peers = map[wire.NodeID]*peer{}
	m.receivers.Store(&map[wire.ShardID]func(wire.NodeID, []byte){})
	return m, nil
}

// Run connects to other nodes and is connected to, until ctx is done. Then all
// calls and streams fail, and it returns when all its goroutines have.
func (m *Mux) Run(ctx context.Context) error {
	var tasks sync.WaitGroup
	defer tasks.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	tasks.Go(func() { m.accept(ctx) })
	tasks.Go(func() { m.checkLinks(ctx) })
	for ctx.Err() == nil {
		for _, f := range m.takeStarts() {
			tasks.Go(func() { f(ctx) })
		}
		select {
		case <-m.started:
		case <-ctx.Done():
		}
	}
	m.close()
	for _, f := range m.takeStarts() {
		tasks.Go(func() { f(ctx) }) // it sees that ctx is done, and frees what it has
	}
	return nil
}

// departure is when a frame that is sent Soon leaves. It is the same time for all
// peers, so that an idle node wakes up seldom.
func departure(m *Mux, now time.Time) time.Time {
	return now.Add(m.opts.Hold - now.Sub(m.began)%m.opts.Hold)
}

func (m *Mux) takeStarts() []func(context.Context) {
	m.mu.Lock()
	defer m.mu.Unlock()
	starts := m.mu.starts
	m.mu.starts = nil
	return starts
}

// start lets Run start f in a goroutine that it waits for; false after close.
func (m *Mux) start(f func(context.Context)) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.mu.closed {
		return false
	}
	m.startLocked(f)
	return true
}

func (m *Mux) startLocked(f func(context.Context)) {
	m.mu.starts = append(m.mu.starts, f)
	hint(m.started)
}

func (m *Mux) close() {
	m.mu.Lock()
	m.mu.closed = true
	peers := slices.Collect(maps.Values(m.mu.peers))
	m.mu.Unlock()
	for _, p := range peers {
		p.close()
	}
}

// hint wakes a goroutine that looks after each hint, and later if it is busy.
func hint(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// peer returns the peer of a node, or nil after close.
func (m *Mux) peer(id wire.NodeID) *peer {
	m.mu.RLock()
	p, closed := m.mu.peers[id], m.mu.closed
	m.mu.RUnlock()
	if closed {
		return nil
	}
	if p != nil {
		return p
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if p := m.mu.peers[id]; p != nil || m.mu.closed {
		return p
	}
	p = newPeer(m, id)
	m.mu.peers[id] = p
	m.startLocked(p.run)
	if m.opts.Relay {
		m.startLocked(p.runRelayDialer)
	}
	return p
}

// accept takes the connections of other nodes.
func (m *Mux) accept(ctx context.Context) {
	greeting := make(chan struct{}, maxGreetings)
	for {
		conn, err := m.listener.Accept(ctx)
		switch {
		case ctx.Err() != nil || errors.Is(err, transport.ErrClosed):
			if err == nil {
				_ = conn.Close(transport.CloseGoingAway, "node stops")
			}
			return
		case err != nil:
			m.opts.Logger.Warn("node connection not accepted", "error", err)
			_ = clock.Sleep(ctx, m.opts.FirstRetry) // the loop ends with ctx
			continue
		}
		select {
		case greeting <- struct{}{}:
		default:
			_ = conn.Close(transport.CloseOverloaded, "too many nodes connect at once")
			continue
		}
		if !m.start(func(ctx context.Context) {
			defer func() { <-greeting }()
			m.welcome(ctx, conn)
		}) {
			_ = conn.Close(transport.CloseGoingAway, "node stops")
		}
	}
}

const (
	// maxGreetings bounds the accepted connections that have not said hello.
	maxGreetings = 64

	// helloTimeout bounds a dial and each side's wait for the other's hello.
	helloTimeout = 5 * time.Second
)

// welcome says hello on an accepted connection and makes it the peer's, or answers
// a visit.
func (m *Mux) welcome(ctx context.Context, conn transport.NodeConn) {
	stop := context.AfterFunc(ctx, func() { _ = conn.Close(transport.CloseGoingAway, "node stops") })
	defer stop()
	m.noteRole(conn.Peer(), conn)
	theirs, err := m.readHello(conn)
	if err == nil && theirs.node != conn.Peer() {
		err = fmt.Errorf("%w: hello of %s on a connection of %s", errMessage, theirs.node, conn.Peer())
	}
	if err == nil && !theirs.visit && !m.awaitEntry(ctx) {
		_ = conn.Close(transport.CloseGoingAway, "this process is not its node yet")
		return
	}
	if err != nil {
		m.opts.Logger.Warn("node connection refused", "peer", string(conn.Peer()), "error", err)
		_ = conn.Close(transport.CloseProtocol, "hello refused")
		return
	}
	if theirs, err = m.answerHello(conn, theirs); err != nil { // the dialer has given it up
		_ = conn.Close(transport.CloseGoingAway, "hello not finished")
		return
	}
	if theirs.visit {
		m.receive(ctx, conn, theirs)
		return
	}
	m.install(ctx, conn, theirs, false)
}

func (m *Mux) hello() hello {
	return hello{cluster: m.cluster, node: m.self, minLevel: m.opts.MinLevel, maxLevel: m.opts.MaxLevel}
}

// readHello waits for the other side's hello and checks it.
func (m *Mux) readHello(conn transport.Conn) (hello, error) {
	conn.SetReadLimit(wire.MaxHelloBytes)
	now := time.Now()
	_ = conn.SetReadDeadline(now.Add(helloTimeout))
	_ = conn.SetWriteDeadline(now.Add(helloTimeout))
	frame, err := conn.ReadFrame()
	if err != nil {
		return hello{}, fmt.Errorf("wait for hello: %w", err)
	}
	theirs, err := decodeHello(frame)
	switch {
	case err != nil:
		return hello{}, err
	case theirs.cluster != m.cluster:
		return hello{}, fmt.Errorf("%w: node %s is of cluster %q, expected %q", errMessage, theirs.node, theirs.cluster, m.cluster)
	case theirs.node == m.self:
		return hello{}, fmt.Errorf("%w: another node says that it is %s", errMessage, m.self)
	}
	conn.SetReadLimit(2 * chunkBytes)
	return theirs, nil
}

// install makes a connection the peer's link and starts its goroutines.
func (m *Mux) install(ctx context.Context, conn transport.Conn, theirs hello, dialed bool) {
	// The check comes first. A new peer would dial meanwhile, and that link would replace this one.
	if !m.admit(ctx, &newcomer{hello: theirs, conn: conn, dialed: dialed}) {
		return
	}
	p := m.peer(theirs.node)
	if p == nil {
		_ = conn.Close(transport.CloseGoingAway, "node stops")
		return
	}
	via := relayOf(conn)
	l := &link{p: p, conn: conn, dialed: dialed, via: via, edge: m.IsEdge(p.id), dead: make(chan struct{})}
	l.process, l.address, l.began = theirs.process, m.resolver.Resolve(p.id), time.Now()
	l.liveness = liveness{negotiable: min(m.opts.MaxLevel, theirs.maxLevel) >= IdleLevel, asked: m.opts.Ping, promised: m.opts.Ping}
	if !p.install(l, theirs) {
		_ = conn.Close(transport.CloseReplaced, "there is another connection, or this node was removed")
		return
	}
	m.counters.connects.Add(1)
	m.opts.Logger.Info("node connected", "peer", string(theirs.node), "dialed", dialed, "relayed", via != "")
	if !m.start(func(context.Context) { l.read() }) || !m.start(func(context.Context) { l.write() }) {
		l.fail(ErrClosed)
	}
}

// Send sends a raft frame, or returns why it is lost.
func (m *Mux) Send(to wire.NodeID, shard wire.ShardID, frame []byte, u raftnet.Urgency) error {
	p := m.peer(to)
	if p == nil || to == m.self {
		return ErrClosed
	}
	err := p.raft(shard, frame, u)
	if err != nil {
		m.counters.raftDropped.Add(1)
	}
	return err
}

// Receive sets where a shard's raft frames go; nil takes that back.
func (m *Mux) Receive(shard wire.ShardID, deliver func(from wire.NodeID, frame []byte)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	receivers := maps.Clone(*m.receivers.Load())
	if deliver == nil {
		delete(receivers, shard)
	} else {
		receivers[shard] = deliver
	}
	m.receivers.Store(&receivers)
}

// Shun ends the link to a node, and has none with it ever again. Its visits are still answered.
func (m *Mux) Shun(id wire.NodeID) {
	if p := m.peer(id); p != nil {
		p.close()
	}
}

// Metrics returns what the mux has done.
func (m *Mux) Metrics() Metrics {
	c := &m.counters
	return Metrics{
		Writes: c.writes.Load(), Messages: c.messages.Load(), Bytes: c.bytes.Load(), RaftDropped: c.raftDropped.Load(),
		Refused: c.refused.Load(), Connects: c.connects.Load(), Losses: c.losses.Load(), Sought: c.sought.Load(),
	}
}

// Peer is what the mux knows of another node.
type Peer struct {
	Node               wire.NodeID
	Connected          bool
	Since              time.Time   // of the present state
	MinLevel, MaxLevel uint32      // format levels it said it can read; 0 before it was connected
	Via                wire.NodeID // the relay, if the link is not direct
}

// Direct reports whether there is a link without a relay.
func (p Peer) Direct() bool { return p.Connected && p.Via == "" }

// CanIdle reports whether the node is connected, and of a release that expects few messages on an idle link.
func (p Peer) CanIdle() bool { return p.Connected && p.MaxLevel >= IdleLevel }

// Status returns what is known of a node, without asking for a link to it.
func (m *Mux) Status(id wire.NodeID) Peer {
	if p := m.knownPeer(id); p != nil {
		return p.status()
	}
	return Peer{Node: id}
}

func (m *Mux) knownPeer(id wire.NodeID) *peer {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.mu.peers[id]
}

// Peers returns what is known of all nodes that were asked for or connected.
func (m *Mux) Peers() []Peer {
	m.mu.RLock()
	peers := slices.Collect(maps.Values(m.mu.peers))
	m.mu.RUnlock()
	known := make([]Peer, 0, len(peers))
	for _, p := range peers {
		known = append(known, p.status())
	}
	slices.SortFunc(known, func(a, b Peer) int {
		if a.Node < b.Node {
			return -1
		}
		return 1
	})
	return known
}
