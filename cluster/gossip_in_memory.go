package cluster

import (
	"context"
	"sync"

	"github.com/quorate/quorate/wire"
)

// Hub is in-memory gossip for tests and simulations. A node that joins sees the others immediately.
type Hub struct {
	mu struct {
		sync.Mutex
		nodes    map[wire.NodeID]*hubNode
		isolated map[wire.NodeID]bool // partitioned nodes, which neither see nor are seen by others
	}
}

// NewHub makes a hub without nodes.
func NewHub() *Hub {
	h := new(Hub)
	h.mu.nodes = make(map[wire.NodeID]*hubNode)
	h.mu.isolated = make(map[wire.NodeID]bool)
	return h
}

// Join adds a node. If the node joined before, as after a restart, it replaces the old instance.
func (h *Hub) Join(self Presence) (Gossip, error) {
	if _, err := self.encode(); err != nil {
		return nil, err
	}
	n := &hubNode{hub: h, self: self, roster: newRoster()}
	n.roster.put(self)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.mu.nodes[self.Node] = n
	if !h.mu.isolated[self.Node] {
		h.connectLocked(n)
	}
	return n, nil
}

// Cut partitions a node from all others if isolated is true, and reconnects it otherwise.
func (h *Hub) Cut(id wire.NodeID, isolated bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.mu.isolated[id] = isolated
	n := h.mu.nodes[id]
	switch {
	case n == nil:
	case isolated:
		h.disconnectLocked(n)
	default:
		h.connectLocked(n)
	}
}

// connectLocked makes n and all reachable nodes visible to each other. The caller holds h.mu.
func (h *Hub) connectLocked(n *hubNode) {
	for id, other := range h.mu.nodes {
		if other != n && !h.mu.isolated[id] {
			other.roster.put(n.self)
			n.roster.put(other.self)
		}
	}
}

// disconnectLocked hides n and all other nodes from each other. The caller holds h.mu.
func (h *Hub) disconnectLocked(n *hubNode) {
	for id, other := range h.mu.nodes {
		if other != n {
			other.roster.remove(n.self.Node)
			n.roster.remove(id)
		}
	}
}

// hubNode is one node's end of a hub. self is guarded by the hub's lock.
type hubNode struct {
	hub    *Hub
	self   Presence
	roster *roster
}

var _ Gossip = (*hubNode)(nil)

func (n *hubNode) Members() []Presence      { return n.roster.members() }
func (n *hubNode) Changed() <-chan struct{} { return n.roster.changed() }

func (n *hubNode) Announce(_ context.Context, facts []byte) error {
	n.hub.mu.Lock()
	defer n.hub.mu.Unlock()
	next := n.self
	next.Facts = append([]byte(nil), facts...)
	if _, err := next.encode(); err != nil {
		return err
	}
	n.self = next
	n.roster.put(next)
	if n.hub.mu.nodes[next.Node] == n && !n.hub.mu.isolated[next.Node] {
		n.hub.connectLocked(n)
	}
	return nil
}

func (*hubNode) UseKey(Secret) error { return nil } // nothing is encrypted in memory

func (n *hubNode) Close() error {
	n.hub.mu.Lock()
	defer n.hub.mu.Unlock()
	if n.hub.mu.nodes[n.self.Node] == n {
		n.hub.disconnectLocked(n)
		delete(n.hub.mu.nodes, n.self.Node)
	}
	return nil
}
