package cluster

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/raftnet"
	"github.com/quorate/quorate/wire"
)

// leaderMemory is how long after the last contact a nonvoter still assumes that the leader is unchanged. Raft clears
// the leader after 1 to 2 seconds, but a nonvoter receives heartbeats less often than that.
const leaderMemory = raftnet.IdleHeartbeat + 2*time.Second

// rememberLeaders registers an observer that stores the last known leader in m.lastLeader.
func (m *Meta) rememberLeaders() {
	m.raft.RegisterObserver(raft.NewObserver(nil, false, func(o *raft.Observation) bool {
		if change, ok := o.Data.(raft.LeaderObservation); ok && change.LeaderID != "" {
			m.lastLeader.Store(&change.LeaderID)
		}
		return false
	}))
	if _, id := m.raft.LeaderWithID(); id != "" {
		m.lastLeader.CompareAndSwap(nil, &id)
	}
}

// Leader returns the meta group's leader as seen by this node, or "" if it is unknown.
func (m *Meta) Leader() wire.NodeID {
	if _, id := m.raft.LeaderWithID(); id != "" {
		return raftnet.ServerOf(id).Node
	}
	last := m.lastLeader.Load()
	if last == nil || m.links.Connected == nil || time.Since(m.raft.LastContact()) > leaderMemory {
		return ""
	}
	leader := raftnet.ServerOf(*last).Node
	members, err := m.Members()
	votes := slices.ContainsFunc(members, func(o raftnet.Member) bool { return o.Voter && o.Node == m.self })
	if err != nil || votes || !m.links.Connected(leader) {
		return ""
	}
	return leader
}
