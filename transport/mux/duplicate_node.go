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
	// methodAlive is a liveness check that the mux answers itself. Older versions return an error, which also proves
	// that they are alive.
	methodAlive uint8 = 252

	// linkHeadStart is how long to wait for the linked process to respond before also checking its address.
	linkHeadStart = 200 * time.Millisecond
	// addressTimeout bounds the check of which process listens at a node's address.
	addressTimeout = 500 * time.Millisecond
	// clearedFor is how long a passed address check is cached for the same process.
	clearedFor = 2 * time.Second
	// minRedialAge is the minimum age of a link before its process could have given up on it and redialed. An earlier
	// second dial comes from a duplicate.
	minRedialAge = time.Second
	// duplicateRetryDelay is how long a process waits before it redials after being rejected as a duplicate.
	duplicateRetryDelay = 10 * time.Second
	// duplicateLogInterval is the minimum time between log messages about duplicates.
	duplicateLogInterval = time.Minute

	// duplicateReason is the close reason sent to a duplicate. The other process's address is appended.
	duplicateReason = "another process is this node"
)

// duplicates detects two processes with the same node id, for example after a machine was cloned. Each node runs the
// check independently before it gives a new connection a link.
//
// The check looks for a rival, meaning another process with that id. It looks on the current link or, if there is none,
// at the node's address. The new process is rejected only if the rival responds now, so a restarted node is never
// rejected. A restart at the same address waits at most linkHeadStart. At a new address, it waits until the old link
// times out.
//
// A duplicate can still connect to a peer that cannot reach the original. Once that peer sees both processes, these
// rules apply:
//
//   - For edges, the older process wins, so all peers choose the same one. It takes over the link, and the younger one
//     is rejected when it redials. Rejecting the younger one immediately would let a dead process's delayed hello stop
//     its successor.
//   - For storage nodes, the process that has the link wins. It may have voted and acknowledged writes that the other's
//     disk lacks.
//
// Letting the two processes replace each other's link until one wins does not work: peers choose differently, and both
// processes exit.
type duplicates struct {
	mu      sync.Mutex
	cleared map[wire.NodeID]clearance
	logged  time.Time
}

// clearance records that no rival of a process was found at its node's address.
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
	due := time.Since(d.logged) >= duplicateLogInterval
	if due {
		d.logged = time.Now()
	}
	return due
}

// newcomer is a connection that has exchanged hellos but is not admitted yet.
type newcomer struct {
	hello

	conn   transport.Conn
	dialed bool // by this side
}

// admit reports whether a newcomer may act as its node. If not, it closes the connection.
func (m *Mux) admit(ctx context.Context, n *newcomer) bool {
	ctx, cancel := context.WithTimeout(ctx, admitTimeout)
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
	_ = n.conn.Close(transport.CloseUnauthenticated, duplicateReason+", at "+rival)
	return false
}

// findRival returns the address of a live process that takes precedence over the newcomer, or "".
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
		if !l.outranks(n) {
			return "", nil
		}
		if alive, err := l.checkAlive(ctx, n); alive || err != nil {
			return cmp.Or(m.resolver.Resolve(n.node), l.conn.RemoteAddr()), err
		}
	}
	return "", ctx.Err()
}

// linkTo returns the link to a node, or nil, and the id of the process on the most recent link.
func (m *Mux) linkTo(id wire.NodeID) (_ *link, last uint64) {
	p := m.knownPeer(id)
	if p == nil {
		return nil, 0
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.mu.link, p.mu.theirs.process.id
}

// needsAddressCheck reports whether to look for a rival at the newcomer's address. It skips edges that have been
// running for a while. They all reconnect at once after this node restarts, and a firewall may block their addresses.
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

// processAt returns the process that responds as node id at addr, or the zero value if none does.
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

// outranks reports whether the link belongs to a different process that, if alive, takes precedence over the newcomer.
func (l *link) outranks(n *newcomer) bool {
	if l.process.id == 0 && !l.received.Load() {
		return false // a busy node may accept a connection that its dialer has already abandoned
	}
	if l.process.id != n.process.id {
		return !l.p.m.IsEdge(n.node) || !n.process.olderThan(l.process)
	}
	// Equal ids do not prove that it is the same process: older versions send no id, and a clone of a running machine
	// has the same one. But a process never dials while it has a direct link, so a second dial reveals a duplicate.
	dialedTwice := !n.visit && !n.dialed && !l.dialed && l.via == "" && relayOf(n.conn) == ""
	return dialedTwice && (l.process.id == 0 || time.Since(l.began) < minRedialAge)
}

// checkAlive reports whether the process on the link responds to a call. If it returns false without an error, the link
// has been removed.
func (l *link) checkAlive(ctx context.Context, n *newcomer) (bool, error) {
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
				m.start(func(context.Context) { l.fail(errReplaced) }) // the node has restarted at the same address
			}
		case <-ctx.Done():
			return false, ctx.Err()
		}
	}
}

// checkDisplaced inspects the error that ended a connection. If the peer rejected this process as a duplicate, it
// delays the next dial and calls [Options.Displaced].
func (m *Mux) checkDisplaced(id wire.NodeID, err error) {
	closeErr, ok := errors.AsType[*transport.CloseError](err)
	if !ok || closeErr.Code != transport.CloseUnauthenticated || m.IsEdge(id) {
		return
	}
	if p := m.knownPeer(id); p != nil {
		p.mu.Lock()
		p.mu.rejectedAt = time.Now()
		p.mu.Unlock()
	}
	if m.duplicates.logDue() {
		m.opts.Logger.Error("another process says that it is this node, and has its place", "peer", string(id))
	}
	if displaced := m.opts.Displaced; displaced != nil {
		displaced(fmt.Errorf("another process is node %s of cluster %s already%s", m.self, m.cluster, strings.TrimPrefix(closeErr.Reason, duplicateReason)))
	}
}
