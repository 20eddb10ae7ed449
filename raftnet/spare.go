package raftnet

import (
	"time"

	"github.com/hashicorp/raft"
)

// A busy leader's spare follower is one without which entries are committed. It gets its entries
// in fewer, larger appends, which saves it and the leader most of their rounds. To raft that is a
// slow link, so nothing but time is at stake: when the follower is needed after all, commands wait for the end
// of its pause.

// sparePause is how long a spare follower goes without an append, give or take a half.
const sparePause = 16 * time.Millisecond

// offerSpare makes a follower the spare one if an append that it has just answered was
// committed without it. There is one at most: two might wait for each other.
func (p *pipeline) offerSpare(args *raft.AppendEntriesRequest) {
	t := p.t
	if t.opts.Busy != nil && t.spare.Load() == nil && len(args.Entries) > 0 && lastOf(args) <= t.opts.Applied() {
		t.spare.CompareAndSwap(nil, p)
	}
}

// pause keeps raft from sending a spare follower the append after this one. One that is
// catching up has no pause.
func (p *pipeline) pause(args *raft.AppendEntriesRequest) {
	t := p.t
	if t.spare.Load() != p {
		return
	}
	if !t.opts.Busy() {
		t.spare.CompareAndSwap(p, nil)
		return
	}
	sent := lastOf(args)
	if sent < args.LeaderCommitIndex {
		return
	}
	// The pauses of all shards end together, so that their appends share writes and syncs.
	now := time.Now()
	timer := time.NewTimer(now.Add(sparePause).Round(sparePause).Sub(now))
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-p.ended:
	case <-t.closed:
	}
	if t.opts.Applied() <= sent { // the others have committed nothing meanwhile
		t.spare.CompareAndSwap(p, nil)
	}
}

func lastOf(args *raft.AppendEntriesRequest) uint64 {
	return args.PrevLogEntry + uint64(len(args.Entries))
}
