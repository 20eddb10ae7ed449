package check

import (
	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// leaders checks A13: two nodes never both lead a shard in one term.
func leaders(x *index) {
	type shardTerm struct {
		shard wire.ShardID
		term  uint64
	}
	leaderEvent := map[shardTerm]int{}
	for i := range x.h.Events {
		e := &x.h.Events[i]
		if e.Op != history.OpLeads {
			continue
		}
		r := shardTerm{e.Raft.Shard, e.Raft.Term}
		first, seen := leaderEvent[r]
		if !seen {
			leaderEvent[r] = i
			continue
		}
		if x.h.Events[first].Node != e.Node {
			x.report("A13", validEvents(first, i), "%s and %s both lead shard %d in term %d", x.h.Events[first].Node, e.Node, r.shard, r.term)
		}
	}
}
