package membership

import (
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/raftnet"
	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

// votersTTL is how long the list of voters is reused. It is far below Raft's election timeout.
const votersTTL = 100 * time.Millisecond

// IdleFollowers tells the meta group's leader which followers need few heartbeats. Every storage node follows
// the group, and at most five vote.
type IdleFollowers struct {
	// Meta returns nil until the group is open.
	Meta func() *cluster.Meta
	Link func(wire.NodeID) mux.Peer

	voters atomic.Pointer[voterList]
}

// voterList has the nodes that vote, or that the table wants to.
type voterList struct {
	nodes []wire.NodeID
	at    time.Time
}

// Idle is [raftnet.Options.Idle]. A node of an earlier release would forget its leader between slow heartbeats.
func (f *IdleFollowers) Idle(follower raftnet.Server) (connected time.Time, idle bool) {
	meta, link := f.Meta(), f.Link(follower.Node)
	if meta == nil || !meta.IsLeader() || !link.CanIdle() {
		return time.Time{}, false
	}
	voters := f.voters.Load()
	if voters == nil || time.Since(voters.at) >= votersTTL {
		members, err := meta.Members()
		if err != nil {
			return time.Time{}, false
		}
		voters = &voterList{nodes: meta.Table().MetaVoters(), at: time.Now()}
		for _, m := range members {
			if m.Voter {
				voters.nodes = append(voters.nodes, m.Node)
			}
		}
		f.voters.Store(voters)
	}
	return link.Since, !slices.Contains(voters.nodes, follower.Node)
}
