package cluster

// shardsPerNode limits the splits that are triggered by load. Those splits stop once the cluster has this many shards
// for each node. More shards would apply more commands in parallel, but the cost of their extra Raft traffic would
// outweigh the gain.
const shardsPerNode = 4

// toSplit returns the shard with the most slots among those that should be split, or nil. A shard should be split if it
// is too large or too busy, or if the cluster has too few shards for its nodes.
func (a *planner) toSplit() (widest *Shard) {
	shards, nodes := len(a.Table.Shards()), len(a.Table.rec.nodesIn(NodeJoined))
	tooFewShards := a.policy.Balance && shards < min(a.Table.rec.WantShards, nodes)
	for s := range a.shards() {
		large, busy := a.policy.exceeded(a.Shards[s.ID])
		wanted := tooFewShards || large || busy && shards < shardsPerNode*nodes
		if wanted && s.Last > s.First && shards < MaxShards && (widest == nil || s.Last-s.First > widest.Last-widest.First) {
			widest = s
		}
	}
	return widest
}

// exceeded reports whether a shard is above the policy's limit for size, and whether it is above a limit for load.
func (p Policy) exceeded(view ShardView) (large, busy bool) {
	over := func(value float64, limit uint64) bool { return limit > 0 && value > float64(limit) }
	return over(float64(view.Bytes), p.SplitMiB<<20), over(view.Commands, p.SplitCommands) || over(100*view.Busy, p.SplitBusy)
}
