package cluster

// shardsPerNode limits splits that are triggered by load. Beyond it, the extra Raft rounds cost more than the extra
// apply goroutines gain.
const shardsPerNode = 4

// toSplit returns the shard with the most slots among those that should be split, or nil.
func (a *planner) toSplit() (widest *Shard) {
	shards, nodes := len(a.Table.Shards()), len(a.Table.rec.nodesIn(NodeJoined))
	few := a.policy.Balance && shards < min(a.Table.rec.WantShards, nodes)
	for s := range a.shards() {
		large, busy := a.policy.exceeded(a.Shards[s.ID])
		wanted := few || large || busy && shards < shardsPerNode*nodes
		if wanted && s.Last > s.First && shards < MaxShards && (widest == nil || s.Last-s.First > widest.Last-widest.First) {
			widest = s
		}
	}
	return widest
}

func (p Policy) exceeded(view ShardView) (large, busy bool) {
	over := func(value float64, limit uint64) bool { return limit > 0 && value > float64(limit) }
	return over(float64(view.Bytes), p.SplitMiB<<20), over(view.Commands, p.SplitCommands) || over(100*view.Busy, p.SplitBusy)
}
