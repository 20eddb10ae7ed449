package sim

import (
	"context"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

// fill sets the used percentage of some disks, and waits until the cluster knows.
func fill(percent uint64, machines ...*machine) {
	for _, m := range machines {
		m.disk.used.Store(percent)
	}
	time.Sleep(3 * time.Second)
}

// lastIndex returns the end of the Raft log of the machine's only replica.
func (m *machine) lastIndex() uint64 { return m.running().Replicas()[0].Status().LastIndex }

// wantStorageFull checks that a write is refused for lack of space.
func (s *stage) wantStorageFull(what string, write func(context.Context) error) {
	if err := s.within(2*time.Second, write); wire.CodeOf(err) != wire.CodeStorageFull {
		s.problem("A25: %s is not refused with storage_full: %v", what, err)
	}
}

// fullFollower: a follower's disk is full, and its shard commits without it. It takes neither entries nor a snapshot.
func fullFollower(s *stage) {
	full := s.except(s.leader(1))[s.dice.n(2)]
	ann := s.client(full, "ann")
	id := s.conversation(ann, "ben")
	fill(96, full)
	before := full.lastIndex()
	s.say(ann, id, 60, 400)
	time.Sleep(80 * time.Second) // the leader gives up on its appends, and offers a snapshot
	if now := full.lastIndex(); now != before {
		s.problem("A25: %s has stored entries %d to %d on a full disk", full.id, before+1, now)
	}
	fill(0, full)
	time.Sleep(recoveryBound)
}

// fullQuorum: the leader has room, one follower is down, and the other's disk is full. Only deletions
// may use its reserve, and only half of it.
func fullQuorum(s *stage) {
	leader := s.leader(1)
	full, down := s.except(leader)[0], s.except(leader)[1]
	ann := s.client(leader, "ann")
	kept, deleted := ann.Conversation(s.conversation(ann)), ann.Conversation(s.conversation(ann))
	down.alive().die(100, true)
	time.Sleep(3 * time.Second)
	fill(96, full)
	s.wantStorageFull("a send that needs a full disk", func(ctx context.Context) error {
		_, err := kept.Send(ctx, client.Text("refused"))
		return err
	})
	if err := s.within(progressBound, deleted.Destroy); err != nil {
		s.problem("A25: a deletion cannot use the reserve: %v", err)
	}
	fill(98, full)
	s.wantStorageFull("a deletion that needs an exhausted disk", kept.Destroy)
	fill(0, full)
	s.say(ann, s.conversation(ann), 1, 10)
}

// fillingDisks: a replica leaves a filling disk, but not for one that is about to fill.
func fillingDisks(s *stage) {
	filling := s.leader(1)
	var spare *machine
	for _, m := range s.nodes {
		if len(m.running().Replicas()) == 0 {
			spare = m
		}
	}
	defer s.startProbes(s.ctx, progressBound)()
	fill(86, spare)
	fill(89, filling)
	if time.Sleep(20 * time.Second); len(spare.running().Replicas()) > 0 {
		s.problem("A25: %s has got a replica although its disk is about to fill", spare.id)
	}
	fill(0, spare)
	if time.Sleep(20 * time.Second); len(filling.running().Replicas()) > 0 {
		s.problem("A25: %s keeps its replica on a filling disk, although %s has room", filling.id, spare.id)
	}
}
