package mux

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
)

const (
	// methodAlive is a call that the mux answers itself. Earlier versions refuse it, which proves as much.
	methodAlive uint8 = 252

	// linkHeadStart is how long the process on a link has to answer before its address is tried.
	linkHeadStart = 200 * time.Millisecond
	// addressTimeout bounds the wait for whoever is at a node's address.
	addressTimeout = 500 * time.Millisecond
	// clearedFor is how long the address is not tried again for the same process.
	clearedFor = 2 * time.Second
	// rivalAge is the age below which a process does not replace its own link: it needs longer to miss it.
	rivalAge = time.Second
	// rivalPause is how long a process that was turned away waits.
	rivalPause = 10 * time.Second
	// rivalLogInterval is how often duplicates are logged.
	rivalLogInterval = time.Minute

	// rivalReason is the reason for closing a duplicate's connection. The other one's address follows.
	rivalReason = "another process is this node"
)

// duplicates is the state of the check for two processes with one identity, as after a machine was
// cloned. Each node makes the check by itself, before it lets a newcomer have a link.
//
// It looks for another process on the present link or, if it has none, at the node's address. It turns
// the newcomer away only if that process answers now. So a restart is never refused. At the same
// address it waits for linkHeadStart at most, and elsewhere until the old link has timed out.
//
// A copy still gets in at a peer that cannot reach the original. When the two then meet:
//
//   - Of two edges the older one stays, so all peers choose the same. It takes the link, and the
//     younger one is refused when it dials again. Refusing that at once would let the delayed hello of a
//     dead process stop its successor.
//   - Of two storage nodes the one with the link stays. It may have voted and acknowledged writes, which
//     the other one's disk lacks.
//
// Letting the two take the link from each other until one has it does not work: peers choose
// differently, and both processes exit.
type duplicates struct {
	mu      sync.Mutex
	cleared map[wire.NodeID]clearance
	logged  time.Time
}

// clearance says that no rival of a process was found at its node's address.
type clearance struct {
	process uint64
	at      time.Time
}

func (d *duplicates) setCleared(h hello) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.cleared[h.node] = clearance{h.process.id, time.Now()}
}

func (d *duplicates) isCleared(h hello) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	c := d.cleared[h.node]
	return c.process == h.process.id && time.Since(c.at) < clearedFor
}

func (d *duplicates) logDue() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	due := time.Since(d.logged) >= rivalLogInterval
	if due {
		d.logged = time.Now()
	}
	return due
}

// newcomer is a connection whose hellos have been exchanged.
type newcomer struct {
	hello

	conn   transport.Conn
	dialed bool // by this side
}

// admit reports whether a newcomer may act as its node. If not, it closes the connection.
func (m *Mux) admit(ctx context.Context, n *newcomer) bool {
	ctx, cancel := context.WithTimeout(ctx, holdHello)
	defer cancel()
	rival, err := m.findRival(ctx, n)
	if err != nil {
		_ = n.conn.Close(transport.CloseOverloaded, "the node's other connection is busy")
		return false
	}
	if rival == "" {
		return true
	}
	if m.duplicates.logDue() {
		m.opts.Logger.Error("two processes say that they are one node: stop one of them, or give it an id of its own",
			"peer", string(n.node), "stays", rival, "turned_away", n.conn.RemoteAddr())
	}
	_ = n.conn.Close(transport.CloseUnauthenticated, rivalReason+", at "+rival)
	return false
}

// findRival returns the address of a live process that goes before the newcomer, or "".
func (m *Mux) findRival(ctx context.Context, n *newcomer) (string, error) {
	for ctx.Err() == nil { // the link may change during each step
		l, last := m.linkTo(n.node)
		if l == nil {
			if !m.needsAddressCheck(n, last) {
				return "", nil
			}
			if rival := m.rivalAtAddress(ctx, n); rival != "" {
				return rival, nil
			}
			m.duplicates.setCleared(n.hello)
			continue
		}
		if !l.contests(n) {
			return "", nil
		}
		if alive, err := l.answers(ctx, n); alive || err != nil {
			return cmp.Or(m.resolver.Resolve(n.node), l.conn.RemoteAddr()), err
		}
	}
	return "", ctx.Err()
}

// linkTo returns the link to a node, or nil, and the id of the process that had the last one.
func (m *Mux) linkTo(id wire.NodeID) (_ *link, last uint64) {
	p := m.knownPeer(id)
	if p == nil {
		return nil, 0
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.mu.link, p.mu.theirs.process.id
}

// needsAddressCheck leaves out edges that have run for a while. They all come at once after this node's
// restart, and a firewall may hide their addresses.
func (m *Mux) needsAddressCheck(n *newcomer, last uint64) bool {
	established := m.IsEdge(n.node) && time.Since(n.process.since) > ageTolerance
	return !n.dialed && n.process.id != 0 && n.process.id != last && !established && !m.duplicates.isCleared(n.hello)
}

func (m *Mux) rivalAtAddress(ctx context.Context, n *newcomer) string {
	addr := m.resolver.Resolve(n.node)
	switch there := m.processAt(ctx, n.node, addr); {
	case there.id == 0, there.id == n.process.id, n.process.entered && !there.entered, m.IsEdge(n.node) && n.process.olderThan(there):
		return ""
	default:
		return addr
	}
}

// processAt returns the process that answers as a node at an address. It is zero if none does.
func (m *Mux) processAt(ctx context.Context, id wire.NodeID, addr string) process {
	found := make(chan process, 1)
	m.start(func(running context.Context) { // closing the connection may take a while
		dialing, cancel := context.WithTimeout(running, addressTimeout)
		defer cancel()
		own := m.hello()
		own.visit = true
		conn, theirs, err := m.dial(dialing, id, addr, own)
		found <- theirs.process
		if err == nil {
			_ = conn.Close(transport.CloseNormal, "")
		}
	})
	select {
	case there := <-found:
		return there
	case <-time.After(addressTimeout):
	case <-ctx.Done():
	}
	return process{}
}

// contests reports whether the process on the link, if it lives, is another one and goes before the newcomer.
func (l *link) contests(n *newcomer) bool {
	if l.process.id == 0 && !l.heard.Load() {
		return false // a busy node accepts connections that their dialer has given up
	}
	if l.process.id != n.process.id {
		return !l.p.m.IsEdge(n.node) || !n.process.olderThan(l.process)
	}
	// Earlier versions have no id, and a clone of a running machine's memory has the same. But no
	// process dials while it has a direct link.
	dialedTwice := !n.visit && !n.dialed && !l.dialed && l.via == "" && relayOf(n.conn) == ""
	return dialedTwice && (l.process.id == 0 || time.Since(l.began) < rivalAge)
}

// answers reports whether the process on the link answers a call. If it does not, the link is gone.
func (l *link) answers(ctx context.Context, n *newcomer) (bool, error) {
	p, m := l.p, l.p.m
	done := make(chan error, 1)
	m.CallAsync(p.id, methodAlive, nil, func(_ []byte, err error) { done <- err })
	headStart := time.After(linkHeadStart)
	for {
		select {
		case err := <-done:
			if errors.Is(err, ErrOverloaded) || errors.Is(err, ErrClosed) {
				return false, err
			}
			present, _ := m.linkTo(p.id)
			return present == l, nil
		case <-l.dead:
			p.lost(l)
			return false, nil
		case <-headStart:
			if n.process.id != 0 && m.processAt(ctx, p.id, l.address).id == n.process.id && len(done) == 0 {
				m.start(func(context.Context) { l.fail(errReplaced) }) // it has restarted in the same place
			}
		case <-ctx.Done():
			return false, ctx.Err()
		}
	}
}

// endedBy looks at why a connection to a node has ended, which may have turned this process away.
func (m *Mux) endedBy(id wire.NodeID, err error) {
	told, ok := errors.AsType[*transport.CloseError](err)
	if !ok || told.Code != transport.CloseUnauthenticated || m.IsEdge(id) {
		return
	}
	if p := m.knownPeer(id); p != nil {
		p.mu.Lock()
		p.mu.turnedAway = time.Now()
		p.mu.Unlock()
	}
	if m.duplicates.logDue() {
		m.opts.Logger.Error("another process says that it is this node, and has its place", "peer", string(id))
	}
	if displaced := m.opts.Displaced; displaced != nil {
		displaced(fmt.Errorf("another process is node %s of cluster %s already%s", m.self, m.cluster, strings.TrimPrefix(told.Reason, rivalReason)))
	}
}
