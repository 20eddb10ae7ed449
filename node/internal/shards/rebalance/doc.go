// Package rebalance carries out the placement of replicas and leaders. Package cluster makes the
// decisions, as pure functions of a [cluster.World].
//
//   - The [Planner] runs on the leader of the meta group. It changes placements and node states in
//     the table, and has the [Sealer] finish splits and merges.
//   - The [Reconfigurer] runs on every node. It changes the members of each Raft group that the
//     node leads until they match the table.
//   - [Leaders] runs on every node. It transfers leaderships to balance them, before the node
//     stops, and while its disk is full or slow or its clock is skewed.
//   - The [DiskWatch] runs on every node. It finds the shards that lack a quorum with disk space.
//
// All progress is in the table or in the Raft logs, so any node can stop at any step and the next
// leader continues.
package rebalance
