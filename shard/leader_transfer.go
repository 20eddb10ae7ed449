package shard

import (
	"context"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/wire"
)

// TransferLeadership transfers leadership to the given node, or to the most up-to-date follower if to is empty.
// Commands submitted during the transfer wait, and then fail with a [NotLeaderError] that names the new leader. None is
// lost. On success this replica is no longer the leader, but the new leader may not be the requested node.
func (r *Replica) TransferLeadership(ctx context.Context, to wire.NodeID) error {
	if err := r.checkLeader(); err != nil {
		return err
	}
	done := make(chan error, 1)
	// Raft's future must be awaited even if the caller gives up.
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

// awaitSuccessor waits up to limit for the next leader to become known, so that the commands queued during the transfer
// can be redirected to it.
func (l *leaderState) awaitSuccessor(ctx context.Context, self wire.NodeID, limit time.Duration) {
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
