package adminapi

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/wire"
)

// LinkFault is a peer to which a node has had no direct connection for some seconds.
type LinkFault struct {
	Peer wire.NodeID `json:"peer"`
	Via  wire.NodeID `json:"via,omitempty"` // the relay; empty if the peer is unreachable
}

// CutLinks describes each pair of running nodes that cannot connect. Both must report it, which
// leaves out a node that has just started.
func CutLinks(nodes []ProcessStatus) (texts []string) {
	faults := map[wire.NodeID][]LinkFault{}
	for i := range nodes {
		faults[nodes[i].ID] = nodes[i].LinkFaults
	}
	for i := range nodes {
		id := nodes[i].ID
		for _, f := range faults[id] {
			if f.Peer < id || !slices.ContainsFunc(faults[f.Peer], func(back LinkFault) bool { return back.Peer == id }) {
				continue
			}
			texts = append(texts, f.describe(id))
		}
	}
	return texts
}

// settledMS is how long a node must have run before an edge is expected to have a link to it.
const settledMS = 5000

// CutEdgeLinks describes each running edge that cannot connect to a running storage node. Storage
// nodes do not watch these links.
func (s *Status) CutEdgeLinks() (texts []string) {
	for i := range s.Edges {
		for _, f := range s.Edges[i].LinkFaults {
			if slices.ContainsFunc(s.Nodes, func(n ProcessStatus) bool { return n.ID == f.Peer && n.UptimeMS > settledMS }) {
				texts = append(texts, f.describe(s.Edges[i].ID))
			}
		}
	}
	return texts
}

func (f LinkFault) describe(from wire.NodeID) string {
	text := fmt.Sprintf("nodes %s and %s cannot reach each other", from, f.Peer)
	if f.Via != "" {
		text += fmt.Sprintf(" directly: node %s relays their traffic", f.Via)
	}
	return text
}
