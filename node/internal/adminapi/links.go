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
			text := fmt.Sprintf("nodes %s and %s cannot reach each other", id, f.Peer)
			if f.Via != "" {
				text += fmt.Sprintf(" directly: node %s relays their traffic", f.Via)
			}
			texts = append(texts, text)
		}
	}
	return texts
}
