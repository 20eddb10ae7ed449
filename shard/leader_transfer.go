package shard

import (
	"context"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/wire"
)

// TransferLeadership hands the leadership to another node, or to the one that
// has most of the log if to is empty. Commands submitted meanwhile wait, and
// are then refused with the new leader's name; none is lost in between. On
// success this replica does not lead any more, but another node than the one
// asked for may have been elected.
func (r *Replica) TransferLeadership(ctx context.Context, to wire.NodeID) error {
	if err := r.refuse(); err != nil {
		return err
	}
	done := make(chan error, 1)
	// raft's answer must be waited for even if the caller does not.
	if !r.spawn(func() { done <- r.transfer(to) }) {
		return ErrClosed
	}
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return fmt.Errorf("transfer leadership: %w", ctx.Err())
	}
}

func (r *Replica) transfer(to wire.NodeID) error {
	instance, ok := r.group.enter()
	if !ok {
		return ErrClosed
	}
	defer r.group.leave()
	successor, err := successorAt(instance, to)
	if err != nil {
		return err
	}
	failed := &r.group.transport.transfers
	// An idle leader appends at least once per election timeout.
	if !failed.await(r.ctx, successor.ID, r.opts.ElectionTimeout) {
		return fmt.Errorf("transfer leadership of shard %d to %q: replication to it has stalled since the last attempt", r.place.Shard, to)
	}
	r.proposer.hold()
	defer r.proposer.release()
	if r.hurry != nil { // the successor may be the follower whose appends are delayed
		r.hurry.Hurry(1)
		defer r.hurry.Hurry(-1)
	}
	var future raft.Future
	if to == "" {
		future = instance.LeadershipTransfer()
	} else {
		future = instance.LeadershipTransferToServer(successor.ID, successor.Address)
	}
	if err := future.Error(); err != nil {
		if to != "" {
			failed.add(successor.ID)
		}
		return fmt.Errorf("transfer leadership of shard %d to %q: %w", r.place.Shard, to, err)
	}
	r.lead.awaitSuccessor(r.ctx, r.place.Node, r.opts.ElectionTimeout/4)
	return nil
}

// awaitSuccessor gives the next leader a moment to become known, so that the
// commands held back meanwhile can be sent to it.
func (l *lead) awaitSuccessor(ctx context.Context, self wire.NodeID, limit time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	for {
		now, changed := l.watch()
		if now.Leader != "" && now.Leader != self {
			return
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}
