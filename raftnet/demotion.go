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

// maxDemotionDelay bounds how long a demotion is withheld. By then, a leader that cannot commit has stepped down. The
// exception is a leader that needs this very server, because a later entry has made it a voter again.
const maxDemotionDelay = 3 * time.Second

// demotions withholds the entry that demotes a server from that server, until the entry is committed. Otherwise the
// leader could die while only the demoted server has the entry. That server would deny its vote to all others, whose
// logs are shorter, and would never start an election itself.
type demotions struct {
	mu          sync.Mutex
	term, index uint64 // of the last withheld entry
	since       time.Time
}

func (d *demotions) withholds(to wire.NodeID, args *raft.AppendEntriesRequest) bool {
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
	return time.Since(d.since) < maxDemotionDelay
}
