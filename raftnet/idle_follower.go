package raftnet

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/wire"
)

// IdleHeartbeat is the interval of heartbeats to a follower for which [Options.Idle] is true.
const IdleHeartbeat = 5 * time.Second

// A follower that does not vote never starts an election, so it needs heartbeats only to know who leads.
// Raft also repeats its commit index to each follower every CommitTimeout. A group with many such
// followers would load its leader with both.
//
// A follower that has restarted knows neither, and has a new connection. So only what it has
// acknowledged on its present connection counts.

// heartbeatAcks has, for each follower whose last heartbeat has succeeded, when that was sent.
type heartbeatAcks struct{ sent sync.Map }

// idleSince reports whether a follower may be left alone, having acknowledged something at a time.
func (t *Transport) idleSince(to wire.NodeID, acked time.Time) bool {
	connected, idle := t.opts.Idle(ServerOf(to))
	return idle && acked.After(connected)
}

// paceHeartbeat delays a heartbeat to an idle follower, and then sends it. Delaying is always safe,
// while a made-up response would count as a confirmation of the leadership.
func (t *Transport) paceHeartbeat(to wire.NodeID, term uint64, send func() (ok bool, _ error)) error {
	if t.opts.Idle == nil {
		_, err := send()
		return err
	}
	if value, ok := t.acks.sent.LoadAndDelete(to); ok {
		for acked := value.(time.Time); time.Since(acked) < IdleHeartbeat && t.term.Load() == term && t.idleSince(to, acked); {
			select {
			case <-time.After(t.opts.Round / 4):
			case <-t.closed:
				return ErrClosed
			}
		}
	}
	now := time.Now()
	ok, err := send()
	if ok {
		t.acks.sent.Store(to, now)
	}
	return err
}

// repeatsItself reports whether an append would tell an idle follower nothing new.
func (p *pipeline) repeatsItself(args *raft.AppendEntriesRequest) bool {
	if p.t.opts.Idle == nil || len(args.Entries) > 0 {
		return false
	}
	p.mu.Lock()
	last, pending := p.mu.acked, len(p.mu.flying) > 0 || p.mu.ended
	p.mu.Unlock()
	return !pending && last.commit == args.LeaderCommitIndex && last.index == args.PrevLogEntry && p.t.idleSince(p.to, last.sent)
}

// ackedAppend is the last append of a pipeline, if it has succeeded.
type ackedAppend struct {
	sent          time.Time
	index, commit uint64
}

func ackOf(f *flight) ackedAppend {
	if !f.resp.Success {
		return ackedAppend{}
	}
	return ackedAppend{sent: f.start, index: lastOf(f.args), commit: f.args.LeaderCommitIndex}
}

// skipped is the future of an append that was not sent. Raft never gets it as a response.
func skipped(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) *flight {
	f := &flight{args: args, resp: resp, start: time.Now(), over: make(chan struct{})}
	close(f.over)
	return f
}
