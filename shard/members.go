package shard

import (
	"context"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/raftnet"
	"github.com/quorate/quorate/wire"
)

// Membership is who is in a replica's group.
type Membership struct{ r *Replica }

// Membership returns who is in the group, to be read and changed.
func (r *Replica) Membership() Membership { return Membership{r} }

// Members returns the group's members as this replica knows them, which may not be
// committed yet.
func (m Membership) Members() ([]raftnet.Member, error) { return raftnet.Members(m.r.group.raft()) }

// Committed tells whether these are the members of the last configuration that was applied.
func (m Membership) Committed(members []raftnet.Member) bool {
	applied := m.r.machine.Record().Configuration
	return len(applied) > 0 && slices.Equal(raftnet.MembersOf(raft.DecodeConfiguration(applied)), members)
}

// Change has a change of the group's members committed. This replica must lead.
func (m Membership) Change(ctx context.Context, c raftnet.Change) error {
	r := m.r
	if err := r.refuse(); err != nil {
		return err
	}
	done := make(chan error, 1)
	// raft's answer must be waited for even if the caller does not.
	if !r.spawn(func() {
		instance, ok := r.group.enter()
		if !ok {
			done <- ErrClosed
			return
		}
		defer r.group.leave()
		done <- c.Make(instance)
	}) {
		return ErrClosed
	}
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return fmt.Errorf("change the members of shard %d: %w", r.place.Shard, ctx.Err())
	}
}

// successorAt returns the voter that a node has in the group. raft would take a
// nonvoter too, and end with no leader.
func successorAt(r *raft.Raft, node wire.NodeID) (raft.Server, error) {
	if node == "" {
		return raft.Server{}, nil
	}
	members, err := raftnet.Members(r)
	if err != nil {
		return raft.Server{}, err
	}
	for _, m := range members {
		if m.Node == node && m.Voter {
			return m.Raft(raft.Voter), nil
		}
	}
	return raft.Server{}, fmt.Errorf("transfer leadership: node %s has no vote", node)
}
