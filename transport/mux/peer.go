package mux

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/raftnet"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
)

const (
	// wantedFor is how long a node is dialed after somebody last wanted to
	// send to it.
	wantedFor = time.Minute

	// turnOfOther is how long the node with the larger id leaves the dialing to
	// the other.
	turnOfOther = 500 * time.Millisecond
)

// errReplaced ends a link when there is a better one.
var errReplaced = errors.New("mux: replaced by another connection")

// peer is another node: what waits to be sent to it, the calls that wait for
// its answers, and the streams.
type peer struct {
	m    *Mux
	id   wire.NodeID
	wake chan struct{} // for the link's writer: something waits
	ride *time.Timer   // for the link's writer: what is sent Soon leaves now
	turn chan struct{} // for run: the link or the want of one changed

	relayTurn chan struct{} // as turn, for runRelayDialer

	distrusted time.Time // when it was said last; of the goroutine that dials

	early    sync.Once
	linkable chan struct{} // closed if it is of an earlier version, which has links only

	mu struct {
		sync.Mutex
		q        queue
		link     *link
		theirs   hello
		since    time.Time // that there is a link, or none
		wanted   time.Time // last
		grace    *time.Timer
		nextID   uint64 // of calls and streams
		calls    map[uint64]func([]byte, error)
		opened   map[uint64]*Stream
		accepted map[uint64]*Stream
		tunnels  struct{ opened, accepted int } // how many of those are tunnels
		waiting  []*Stream                      // for room in the queue
		closed   bool

		turnedAway time.Time // when the peer last refused this process as a duplicate
	}
}

func newPeer(m *Mux, id wire.NodeID) *peer {
	p := &peer{m: m, id: id, wake: make(chan struct{}, 1), turn: make(chan struct{}, 1), linkable: make(chan struct{})}
	p.relayTurn = make(chan struct{}, 1)
	p.ride = time.NewTimer(m.opts.Hold) // the first one is for nobody
	p.mu.Lock()                         // the grace timer may fire at once
	defer p.mu.Unlock()
	p.mu.since = time.Now()
	p.mu.wanted = p.mu.since
	p.mu.grace = time.AfterFunc(m.opts.Grace, p.graceOver)
	p.mu.calls = map[uint64]func([]byte, error){}
	p.mu.opened, p.mu.accepted = map[uint64]*Stream{}, map[uint64]*Stream{}
	return p
}

func (p *peer) wakeDialers() {
	hint(p.turn)
	hint(p.relayTurn)
}

// run dials the node whenever there is no direct link and somebody wants one, once this
// process may have links.
func (p *peer) run(ctx context.Context) {
	select {
	case <-p.m.entered:
	case <-p.linkable:
	case <-ctx.Done():
	}
	retry := p.m.opts.FirstRetry
	next := time.Now()
	if p.m.self > p.id {
		next = next.Add(turnOfOther)
	}
	for ctx.Err() == nil {
		if !p.waitForDial(ctx, next) {
			continue
		}
		if err := p.dial(ctx); err != nil {
			p.missed(err)
			retry = backoff.Policy{First: p.m.opts.FirstRetry, Max: p.m.opts.MaxRetry}.Next(retry)
		} else {
			retry = p.m.opts.FirstRetry
		}
		wait := retry/2 + rand.N(retry)
		if p.m.self > p.id {
			wait += turnOfOther
		}
		next = time.Now().Add(wait)
	}
}

// distrustTold is how often it is said that certificates keep nodes apart.
const distrustTold = time.Minute

// missed logs why a dial failed. Only the goroutine that dials calls it.
func (p *peer) missed(err error) {
	if now := time.Now(); transport.Distrust(err) && now.Sub(p.distrusted) >= distrustTold {
		p.distrusted = now
		if errors.Is(err, transport.ErrIdentity) {
			p.m.opts.Logger.Warn("node not reached: its address leads to another node, cluster or program", "peer", string(p.id), "error", err)
		} else {
			p.m.opts.Logger.Warn("node not reached: one of the two does not trust the other's certificate", "peer", string(p.id), "error", err)
		}
		return
	}
	p.m.opts.Logger.Debug("node not reached", "peer", string(p.id), "error", err)
}

// waitForDial waits until something changes or it is time to dial, and tells
// whether to dial.
func (p *peer) waitForDial(ctx context.Context, next time.Time) bool {
	now := time.Now()
	p.mu.Lock()
	idle := p.mu.closed || now.Sub(p.mu.wanted) > wantedFor
	if p.mu.link != nil {
		idle = p.mu.link.via == ""
	}
	if p.m.self > p.id && p.mu.link == nil {
		if earliest := p.mu.since.Add(turnOfOther); next.Before(earliest) {
			next = earliest
		}
	}
	if earliest := p.mu.turnedAway.Add(rivalPause); next.Before(earliest) {
		next = earliest
	}
	p.mu.Unlock()
	if idle {
		select {
		case <-p.turn:
		case <-ctx.Done():
		}
		return false
	}
	if !now.Before(next) {
		return true
	}
	timer := time.NewTimer(next.Sub(now))
	defer timer.Stop()
	select {
	case <-p.turn: // it is looked at again
	case <-timer.C:
	case <-ctx.Done():
	}
	return false
}

func (p *peer) dial(ctx context.Context) error {
	conn, theirs, err := p.m.dial(ctx, p.id, p.m.resolver.Resolve(p.id), p.m.hello())
	if err == nil {
		p.m.install(ctx, conn, theirs, true)
	}
	return err
}

// dial connects to a node and exchanges hellos.
func (m *Mux) dial(ctx context.Context, to wire.NodeID, addr string, own hello) (transport.Conn, hello, error) {
	if addr == "" {
		return nil, hello{}, fmt.Errorf("address of node %s is not known", to)
	}
	ctx, cancel := context.WithTimeout(ctx, helloTimeout)
	defer cancel()
	conn, err := m.dialer.Dial(ctx, to, addr)
	if err != nil {
		return nil, hello{}, err
	}
	m.noteRole(to, conn)
	theirs, err := m.greet(ctx, conn, to, own)
	return conn, theirs, err
}

// greet exchanges hellos on a connection that this side has opened, and closes it if that fails.
func (m *Mux) greet(ctx context.Context, conn transport.Conn, to wire.NodeID, own hello) (hello, error) {
	stop := context.AfterFunc(ctx, func() { _ = conn.Close(transport.CloseTimeout, "no hello") })
	defer stop()
	own.minLevel = offerProcess
	err := conn.WriteFrames([][]byte{own.encode()})
	var theirs hello
	if err == nil {
		theirs, err = m.readHello(conn)
	}
	if err == nil && (theirs.node != to || theirs.visit) {
		err = fmt.Errorf("%w: node %s at the address of %s", errMessage, theirs.node, to)
	}
	if err == nil && theirs.minLevel == offerProcess {
		if theirs, err = readProcess(conn, theirs); err == nil {
			err = conn.WriteFrames([][]byte{m.encodeProcess()})
		}
	}
	if err != nil {
		_ = conn.Close(transport.CloseProtocol, "hello refused")
		return hello{}, err
	}
	if !stop() {
		return hello{}, ctx.Err()
	}
	return theirs, nil
}

// replaces reports whether l is better than the present link. A direct link beats a relayed one. Of
// two that were dialed from different sides, both sides keep the smaller id's. Of two from one side
// they keep the newer, since that side has given the older up.
func (l *link) replaces(old *link) bool {
	if l.process.id != old.process.id {
		return true // [Mux.admit] has chosen between the processes
	}
	if direct := l.via == ""; direct != (old.via == "") {
		return direct
	}
	return old.dialed == l.dialed || l.dialed == (l.p.m.self < l.p.id)
}

// install makes l the link, unless the present one is better.
func (p *peer) install(l *link, theirs hello) bool {
	for {
		p.mu.Lock()
		old := p.mu.link
		if p.mu.closed || old != nil && !l.replaces(old) {
			p.mu.Unlock()
			return false
		}
		if old == nil {
			p.mu.link, p.mu.theirs = l, theirs
			p.mu.since = time.Now()
			p.mu.grace.Stop()
			p.mu.Unlock()
			hint(p.wake)
			p.wakeDialers()
			return true
		}
		p.mu.Unlock()
		p.lost(old)
		defer old.fail(errReplaced) // closing it may take a while
	}
}

// lost takes the link away and fails what depended on it.
func (p *peer) lost(l *link) {
	p.mu.Lock()
	if p.mu.link != l {
		p.mu.Unlock()
		return
	}
	p.mu.link = nil
	p.mu.since = time.Now()
	if !p.mu.closed {
		p.mu.grace.Reset(p.m.opts.Grace)
	}
	fail := p.dropLocked(ErrLost)
	p.mu.Unlock()
	fail()
	p.wakeDialers()
}

// graceOver fails what has waited for a link too long.
func (p *peer) graceOver() {
	p.mu.Lock()
	if p.mu.link != nil || time.Since(p.mu.since) < p.m.opts.Grace {
		p.mu.Unlock()
		return
	}
	fail := p.dropLocked(ErrUnreachable)
	p.mu.Unlock()
	fail()
}

func (p *peer) close() {
	p.mu.Lock()
	p.mu.closed = true
	p.mu.grace.Stop()
	l := p.mu.link
	p.mu.link = nil
	fail := p.dropLocked(ErrClosed)
	p.mu.Unlock()
	fail()
	if l != nil {
		l.fail(ErrClosed)
	}
}

// dropLocked forgets all that waits, and returns what tells those who wait; it
// is to be called without the lock.
func (p *peer) dropLocked(cause error) (fail func()) {
	p.mu.q.drop()
	calls := p.mu.calls
	p.mu.calls = map[uint64]func([]byte, error){}
	var streams []*Stream
	for _, table := range []map[uint64]*Stream{p.mu.opened, p.mu.accepted} {
		for _, s := range table {
			streams = append(streams, s)
		}
		clear(table)
	}
	p.mu.waiting, p.mu.tunnels.opened, p.mu.tunnels.accepted = nil, 0, 0
	return func() {
		err := unavailable(p.id, cause)
		for _, done := range calls {
			done(nil, err)
		}
		for _, s := range streams {
			s.finish(err)
		}
	}
}

// wantLocked notes that somebody wants a link, and returns why there is no
// hope of one soon, or nil.
func (p *peer) wantLocked() error {
	if p.mu.closed {
		return ErrClosed
	}
	if p.mu.link != nil {
		return nil
	}
	now := time.Now()
	if now.Sub(p.mu.wanted) > wantedFor {
		// It was left alone; now it is tried again as if it were new.
		p.mu.since = now
		p.mu.grace.Reset(p.m.opts.Grace)
		p.wakeDialers()
	}
	p.mu.wanted = now
	if now.Sub(p.mu.since) >= p.m.opts.Grace {
		return ErrUnreachable
	}
	return nil
}

// raft queues a raft frame.
func (p *peer) raft(shard wire.ShardID, frame []byte, u raftnet.Urgency) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	err := p.wantLocked()
	q := &p.mu.q
	switch {
	case err != nil:
		return err
	case p.mu.link == nil:
		return ErrUnreachable // raft does better with a new frame later
	case len(frame) > MaxMessageBytes:
		return ErrTooLarge
	case q.bytes(classRaft)+q.bytes(classSoon)+len(frame) > p.m.opts.MaxRaftBytes:
		return ErrOverloaded
	}
	p.mu.link.liveness.sentRaft = true
	var h head
	c := classRaft
	if u == raftnet.Soon {
		c = classSoon
		if q.bytes(classSoon) == 0 {
			now := time.Now()
			q.due = departure(p.m, now)
			p.ride.Reset(q.due.Sub(now)) // wakes the writer, which need not know before
		}
		q.put(c, appendID(h[:0], kindRaft, uint64(shard)), frame)
		return nil
	}
	q.put(c, appendID(h[:0], kindRaft, uint64(shard)), frame)
	hint(p.wake)
	return nil
}

func (p *peer) status() Peer {
	p.mu.Lock()
	defer p.mu.Unlock()
	var via wire.NodeID
	if p.mu.link != nil {
		via = p.mu.link.via
	}
	return Peer{
		Node: p.id, Connected: p.mu.link != nil, Via: via, Since: p.mu.since,
		MinLevel: p.mu.theirs.minLevel, MaxLevel: p.mu.theirs.maxLevel,
	}
}
