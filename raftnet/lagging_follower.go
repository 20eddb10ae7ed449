package raftnet

import (
	"time"

	"github.com/hashicorp/raft"
)

// A busy leader's spare follower is one without which entries are committed. It gets its entries
// in fewer, larger appends, which saves it and the leader most of their rounds. To raft that is a
// slow link, so nothing but time is at stake: when the follower is needed after all, commands
// wait for the end of its pause.
//
// That takes up to two pauses, also for a leadership transfer. Large appends are not delayed, because
// Raft sends what does not fit into one append only with the next entry, or after CommitTimeout.

const (
	// sparePause is how long a spare follower goes without an append, give or take a half.
	sparePause = 16 * time.Millisecond
	// sparePauses is how many pauses may follow each other, until as many entries have gathered.
	sparePauses = 6
	// spareTime is how long it stays spare at most: another may have become the slower one.
	spareTime = time.Second
	// spareEntries is half of what raft puts into an append at most.
	spareEntries = 32
)

// spareState belongs to the goroutine that raft sends a pipeline's appends from.
type spareState struct {
	until time.Time // zero: the follower is not known to be spare
	heavy bool      // until then it has no pauses
}

// offerSpare makes a follower the spare one if an append that it has just answered was
// committed on its way. There is one at most: two might wait for each other.
func (p *pipeline) offerSpare(args *raft.AppendEntriesRequest) {
	t := p.t
	if last := lastOf(args); t.opts.Busy != nil && last > args.LeaderCommitIndex && last <= t.opts.Applied() {
		t.spare.CompareAndSwap(nil, p)
	}
}

// pause keeps raft from sending a spare follower the append after this one.
func (p *pipeline) pause(args *raft.AppendEntriesRequest) {
	t, now := p.t, time.Now()
	if t.spare.Load() != p {
		return
	}
	if p.spare.until.IsZero() {
		p.spare.until = now.Add(spareTime)
	}
	// What does not fit one append raft sends only with the next entry, or after its CommitTimeout.
	p.spare.heavy = p.spare.heavy || len(args.Entries) > spareEntries || appendSize(args) > t.opts.MaxAppendBytes/4
	switch {
	case now.After(p.spare.until), !t.opts.Busy():
	case p.spare.heavy:
		return
	case p.unneededAfter(args):
		return
	}
	p.spare = spareState{}
	t.spare.CompareAndSwap(p, nil)
}

// unneededAfter pauses, and reports whether the others have committed more than was sent here.
//
// At a moderate rate one pause gathers only one entry. So more pauses follow a small append, unless
// an entry stays uncommitted for a whole pause, or two pauses pass without a new one.
func (p *pipeline) unneededAfter(args *raft.AppendEntriesRequest) bool {
	opts, sent := &p.t.opts, lastOf(args)
	if opts.LastIndex == nil || appendSize(args) > opts.MaxAppendBytes/16 {
		p.sleep()
		return opts.Applied() > sent
	}
	earlier, before := uint64(0), sent // the log's end when the last two pauses began
	for range sparePauses {
		p.sleep()
		last := opts.LastIndex()
		if opts.Applied() < before {
			return false
		}
		if last == earlier || last >= sent+sparePauses || p.t.hurry.Load() > 0 {
			break
		}
		earlier, before = before, last
	}
	return opts.Applied() > sent
}

// sleep waits for one pause. Those of all shards end together, so that their appends share writes and syncs.
func (p *pipeline) sleep() {
	now := time.Now()
	timer := time.NewTimer(now.Add(sparePause).Round(sparePause).Sub(now))
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-p.ended:
	case <-p.t.closed:
	}
}
