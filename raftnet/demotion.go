package raftnet

import (
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/wire"
)

var errUncommitted = errors.New("raftnet: a server is told that it has no vote once that is committed")

// holdFor bounds that. A leader that commits nothing has stepped down by then, unless it needs this very
// server, which a later entry has given a vote.
const holdFor = 3 * time.Second

// demotions keeps from a server the entry that takes its vote, until it is committed. If the leader died
// and only that server had it, it would refuse all others for their shorter logs, and never stand itself.
type demotions struct {
	mu          sync.Mutex
	term, index uint64 // of the last one that was held
	since       time.Time
}

func (d *demotions) holds(to wire.NodeID, args *raft.AppendEntriesRequest) bool {
	i := slices.IndexFunc(args.Entries, func(e *raft.Log) bool {
		return e.Type == raft.LogConfiguration && e.Index > args.LeaderCommitIndex &&
			slices.ContainsFunc(raft.DecodeConfiguration(e.Data).Servers, func(s raft.Server) bool {
				return wire.NodeID(s.Address) == to && s.Suffrage != raft.Voter
			})
	})
	if i < 0 {
		return false
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if index := args.Entries[i].Index; args.Term > d.term || index > d.index {
		d.term, d.index, d.since = args.Term, index, time.Now()
	}
	return time.Since(d.since) < holdFor
}
