package mux

import (
	"github.com/quorate/quorate/internal/optional"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
)

// IsEdge reports whether a node is an edge, by its certificate or by [Options.IsEdge]. The certificate
// is known before the handler gets the node's first call, however old this node's table is.
//
// The mux drops an edge's Raft frames, accepts no link that an edge relays, and does not believe
// an edge that reports a duplicate of this node. The handler decides about calls and streams.
func (m *Mux) IsEdge(id wire.NodeID) bool {
	_, seen := m.edges.Load(id)
	return seen || m.opts.IsEdge != nil && m.opts.IsEdge(id)
}

// noteRole remembers a node whose connection says that it is an edge.
func (m *Mux) noteRole(id wire.NodeID, conn transport.Conn) {
	if c, ok := conn.(optional.PeerRole); ok && c.PeerIsEdge() {
		m.edges.Store(id, struct{}{})
	}
}
