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

// Cut is a pair of running nodes that cannot connect.
type Cut struct {
	From wire.NodeID
	LinkFault
}

func (c Cut) String() string {
	text := fmt.Sprintf("nodes %s and %s cannot reach each other", c.From, c.Peer)
	if c.Via != "" {
		text += fmt.Sprintf(" directly: node %s relays their traffic", c.Via)
	}
	return text
}

// Cuts returns the cut links between storage nodes, and then those of edges.
func Cuts(s *Status) []Cut { return append(nodeCuts(s.Nodes), edgeCuts(s)...) }

// CutLinks describes each pair of running storage nodes that cannot connect.
func CutLinks(nodes []ProcessStatus) []string { return describe(nodeCuts(nodes)) }

// CutEdgeLinks describes each running edge that cannot connect to a running storage node. Storage
// nodes do not watch these links.
func (s *Status) CutEdgeLinks() []string { return describe(edgeCuts(s)) }

// nodeCuts returns the faults that both ends of a link report. That excludes a node that has just started.
func nodeCuts(nodes []ProcessStatus) (cuts []Cut) {
	faults := map[wire.NodeID][]LinkFault{}
	for i := range nodes {
		faults[nodes[i].ID] = nodes[i].LinkFaults
	}
	for i := range nodes {
		id := nodes[i].ID
		for _, f := range faults[id] {
			if f.Peer >= id && slices.ContainsFunc(faults[f.Peer], func(back LinkFault) bool { return back.Peer == id }) {
				cuts = append(cuts, Cut{id, f})
			}
		}
	}
	return cuts
}

// settledMS is how long a node must have run before an edge is expected to have a link to it.
const settledMS = 5000

func edgeCuts(s *Status) (cuts []Cut) {
	for i := range s.Edges {
		for _, f := range s.Edges[i].LinkFaults {
			if slices.ContainsFunc(s.Nodes, func(n ProcessStatus) bool { return n.ID == f.Peer && n.UptimeMS > settledMS }) {
				cuts = append(cuts, Cut{s.Edges[i].ID, f})
			}
		}
	}
	return cuts
}

func describe(cuts []Cut) (texts []string) {
	for _, c := range cuts {
		texts = append(texts, c.String())
	}
	return texts
}
