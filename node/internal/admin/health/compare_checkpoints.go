package health

import (
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/shard"
)

// Divergence compares the replica own with the other replicas of its shard. It compares their checkpoints, which are
// recent values of a running hash (the chain) of everything that a replica has written.
//
// It returns a difference if the replicas that disagree with own are at least as many as those that agree, including
// own itself. Otherwise it returns nil. In a tie the correct side is unknown, so both sides are treated as diverged.
//
// A replica that was quarantined (taken out of service) is ignored, unless it was quarantined in a tie. It is always
// ignored if an operator has declared own correct.
func Divergence(own *adminapi.ReplicaStatus, nodes []adminapi.ProcessStatus) *shard.Difference {
	agreeing := 1
	var d shard.Difference
	for i := range nodes {
		for _, r := range nodes[i].Replicas {
			if r.Life() != own.Life() || r.Node == own.Node || r.OutOfService && (own.Trusted || r.Differs == nil || !r.Differs.Tie) {
				continue
			}
			switch a := shard.Compare(own.Checkpoints, r.Checkpoints); {
			case a.Forked > 0:
				d.Others = append(d.Others, r.Node)
				d.After = max(d.After, a.Upto)
				if d.At == 0 || a.Forked < d.At {
					d.At = a.Forked
				}
			case a.Upto > 0:
				agreeing++
			}
		}
	}
	if len(d.Others) == 0 || len(d.Others) < agreeing {
		return nil
	}
	d.Tie = len(d.Others) == agreeing
	return &d
}

// compareChains compares the checkpoints of each replica with those of the shard's first replica. It records the result
// in s, and marks the replicas that have diverged.
func compareChains(s *adminapi.ShardStatus, nodes []adminapi.ProcessStatus) {
	if len(s.Replicas) == 0 {
		return
	}
	agree := s.Replicas[0].Applied
	for i := range s.Replicas {
		r := &s.Replicas[i]
		if i > 0 {
			a := shard.Compare(s.Replicas[0].Checkpoints, r.Checkpoints)
			recordDivergence(s, a.Forked)
			agree = min(agree, a.Upto)
		}
		if r.Differs == nil {
			r.Differs = Divergence(r, nodes)
		}
		if r.Differs != nil {
			recordDivergence(s, r.Differs.At)
		}
	}
	if agree > 0 && s.Forked == 0 {
		s.Chains, s.AgreeAt = "agree", agree
	}
}

// recordDivergence notes in s that two replicas differ at the given Raft log index. It keeps the lowest such index. An
// index of 0 means that they do not differ.
func recordDivergence(s *adminapi.ShardStatus, at uint64) {
	if at > 0 && (s.Forked == 0 || at < s.Forked) {
		s.Chains, s.Forked = "forked", at
	}
}
