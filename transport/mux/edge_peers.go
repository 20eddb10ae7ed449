package mux

import (
	"github.com/quorate/quorate/internal/optional"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
)

// IsEdge reports whether a node is an edge, according to its certificate or [Options.IsEdge]. The certificate is
// checked before the handler gets the node's first call, so the result is correct even if this node's table is stale.
//
// The mux drops an edge's Raft frames, rejects links that an edge relays, and ignores an edge's claim that this node is
// a duplicate. The handler must authorize calls and streams.
func (m *Mux) IsEdge(id wire.NodeID) bool {
	_, seen := m.edges.Load(id)
	return seen || m.opts.IsEdge != nil && m.opts.IsEdge(id)
}

// noteRole records the node as an edge if its connection was authenticated as one.
func (m *Mux) noteRole(id wire.NodeID, conn transport.Conn) {
	if c, ok := conn.(optional.PeerRole); ok && c.PeerIsEdge() {
		m.edges.Store(id, struct{}{})
	}
}
