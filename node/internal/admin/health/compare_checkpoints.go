package health

import (
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/shard"
)

// Divergence compares a replica with the other replicas of its shard. It returns a difference if at least as many
// replicas disagree with it as agree, counting itself, and otherwise nil. In a tie the correct side is unknown, so both
// sides count as diverged.
//
// A quarantined replica is ignored unless it was quarantined in a tie. Even then, it does not count against a replica
// that an operator has declared correct.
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

// compareChains compares each replica's hash chain with that of the first, and
// marks the replicas that have diverged.
func compareChains(s *adminapi.ShardStatus, nodes []adminapi.ProcessStatus) {
	if len(s.Replicas) == 0 {
		return
	}
	agree := s.Replicas[0].Applied
	for i := range s.Replicas {
		r := &s.Replicas[i]
		if i > 0 {
			a := shard.Compare(s.Replicas[0].Checkpoints, r.Checkpoints)
			recordFork(s, a.Forked)
			agree = min(agree, a.Upto)
		}
		if r.Differs == nil {
			r.Differs = Divergence(r, nodes)
		}
		if r.Differs != nil {
			recordFork(s, r.Differs.At)
		}
	}
	if agree > 0 && s.Forked == 0 {
		s.Chains, s.AgreeAt = "agree", agree
	}
}

// recordFork keeps the earliest entry at which two replicas differ. 0 means none.
func recordFork(s *adminapi.ShardStatus, at uint64) {
	if at > 0 && (s.Forked == 0 || at < s.Forked) {
		s.Chains, s.Forked = "forked", at
	}
}
