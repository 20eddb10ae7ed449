package cluster

import (
	"context"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"
)

// refreshResult is the leader's table index, read after the request arrived.
type refreshResult struct {
	index uint64
	err   error
}

// Refresh returns once this node's [Table] contains everything that was committed before the call. Call it before
// rejecting a request for something that the table lacks, such as an unknown app. The leader answers all waiting calls
// with one quorum check. To serve these calls, the leader writes only one barrier entry to the raft log in each term.
func (m *Meta) Refresh(ctx context.Context) error {
	res, err := m.atLeader(ctx,
		func() (Result, error) { return m.refreshHere(ctx) },
		[]byte{forwardVersion, requestRefresh}, canRetryRead)
	if err != nil {
		return fmt.Errorf("read the meta leader's index: %w", err)
	}
	return m.Wait(ctx, res.Index)
}

// canRetryRead reports whether a failed read may be retried. Reads have no side effects, so every error is retryable
// except ErrClosed and ErrOverloaded.
func canRetryRead(err error) bool {
	return !errors.Is(err, ErrClosed) && !errors.Is(err, ErrOverloaded)
}

// refreshHere gets the read index from this node's refresher goroutine. This node must be the leader.
func (m *Meta) refreshHere(ctx context.Context) (Result, error) {
	done := make(chan refreshResult, 1)
	select {
	case <-m.closed:
		return Result{}, ErrClosed
	default:
	}
	select {
	case m.refreshes <- done:
	default:
		return Result{}, ErrOverloaded
	}
	select {
	case r := <-done:
		return Result{Index: r.index}, r.err
	case <-m.closed:
		return Result{}, ErrClosed
	case <-ctx.Done():
		return Result{}, ctx.Err()
	}
}

// runRefresher serves requests for the read index. It answers all queued requests with one leadership check.
func (m *Meta) runRefresher(ctx context.Context) {
	var barrierTerm uint64 // the last term in which a barrier completed
	for {
		select {
		case <-ctx.Done():
			return
		case first := <-m.refreshes:
			waiting := []chan refreshResult{first}
			for len(m.refreshes) > 0 { // cannot block: this goroutine is the only receiver
				waiting = append(waiting, <-m.refreshes)
			}
			index, err := m.readIndex(&barrierTerm)
			for _, done := range waiting {
				done <- refreshResult{index, err}
			}
		}
	}
}

// readIndex returns a log index that covers every acknowledged command. A leader applies a command before acknowledging
// it, so the index of its own table is enough, provided that two checks pass. A barrier, once per term, ensures that
// this node has applied the commits of earlier leaders. VerifyLeader ensures that this node is still the leader.
func (m *Meta) readIndex(barrierTerm *uint64) (uint64, error) {
	term := m.raft.CurrentTerm()
	if term != *barrierTerm {
		if err := m.raft.Barrier(enqueueTimeout).Error(); err != nil {
			return 0, m.readError(err)
		}
	}
	index := m.Table().Index()
	if err := m.raft.VerifyLeader().Error(); err != nil {
		return 0, m.readError(err)
	}
	if m.raft.CurrentTerm() != term {
		return 0, &NotLeaderError{Leader: m.Leader()}
	}
	*barrierTerm = term
	return index, nil
}

// readError converts a raft error during a read to this package's error. A read has no side effects, so every error
// except a shutdown becomes a retryable [*NotLeaderError].
func (m *Meta) readError(err error) error {
	if errors.Is(err, raft.ErrRaftShutdown) {
		return ErrClosed
	}
	return fmt.Errorf("%w: %w", &NotLeaderError{Leader: m.Leader()}, err)
}
