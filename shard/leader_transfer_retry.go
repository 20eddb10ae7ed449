package shard

import (
	"context"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// failedTransfers tracks the voters to which a leadership transfer has failed. Another transfer to such a voter must
// wait until replication to that voter makes progress again.
//
// A transfer that times out leaves a request in a channel of capacity 1. Raft's replication goroutine for the voter
// reads that channel. Until the goroutine takes the old request, the next transfer blocks on the full channel without a
// timeout, and Raft refuses all commands. If the goroutine exits before it takes the old request, the next transfer
// blocks forever.
type failedTransfers struct {
	mu      sync.Mutex
	stalled map[raft.ServerID]chan struct{} // closed when replication resumes
}

func (f *failedTransfers) add(id raft.ServerID) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.stalled == nil {
		f.stalled = make(map[raft.ServerID]chan struct{})
	}
	if f.stalled[id] == nil {
		f.stalled[id] = make(chan struct{})
	}
}

func (f *failedTransfers) resume(id raft.ServerID) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if resumed := f.stalled[id]; resumed != nil {
		close(resumed)
		delete(f.stalled, id)
	}
}

// await waits until a transfer to the voter is allowed to start, but no longer than limit. It reports whether the
// transfer is allowed.
func (f *failedTransfers) await(ctx context.Context, id raft.ServerID, limit time.Duration) bool {
	f.mu.Lock()
	resumed := f.stalled[id]
	f.mu.Unlock()
	if resumed == nil {
		return true
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	select {
	case <-resumed:
		return true
	case <-ctx.Done():
		return false
	}
}

// AppendEntriesPipeline implements raft.Transport. Raft calls it when a follower has caught up.
func (t *observedTransport) AppendEntriesPipeline(id raft.ServerID, target raft.ServerAddress) (raft.AppendPipeline, error) {
	pipeline, err := t.Transport.AppendEntriesPipeline(id, target)
	if err != nil {
		t.transfers.resume(id) // without pipelining, this is the only sign of progress
		return nil, err
	}
	return &observedPipeline{pipeline, &t.transfers, id}, nil
}

// observedPipeline reports that replication to a follower makes progress.
type observedPipeline struct {
	raft.AppendPipeline

	transfers *failedTransfers
	id        raft.ServerID
}

func (p *observedPipeline) AppendEntries(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	future, err := p.AppendPipeline.AppendEntries(args, resp)
	if err == nil {
		p.transfers.resume(p.id)
	}
	return future, err
}
