// Package cluster holds the cluster's membership and metadata, and plans where replicas and leaders go.
//
// It has three loosely coupled parts:
//
//   - [Meta] is this node's replica of the meta group, raft group 0. The group's log is the source of truth for nodes,
//     apps, settings, the map from slots to shards, and each shard's placement (the nodes that hold its replicas). Up
//     to five nodes vote and all others are nonvoters, so every storage node has all metadata locally. Change the
//     metadata with a [Command], and read it as a [Table].
//   - [Arrange] and [Plan] compute the next placement changes and leadership transfers. They are pure functions of the
//     table and the nodes' reports. The leader of the meta group executes their results.
//   - [Gossip] reports which nodes are alive, and their addresses. It is only a hint for discovery, and is never
//     authoritative.
//
// A Table is immutable. Each change builds a new one and swaps it in atomically, so a reader never blocks, never sees a
// partial change, and may keep the table.
//
// Invariants:
//
//   - The shards own contiguous slot ranges that cover each of the 65,536 slots exactly once. The epoch increases
//     whenever the ranges change.
//   - Each change to a placement increments its version, and is a compare-and-swap on that version. If two changes
//     race, one is refused.
//   - A retried command is a no-op or is refused. The exception is a command that overwrites
//     a value, such as [PutSetting]. Its retry also overwrites a change that was made in between.
//   - Apply is deterministic: no clock, no randomness, no I/O. An unknown command stops the node before it can diverge
//     from the others.
//   - The table's index never decreases. A snapshot, whether local or from the leader, never replaces a newer snapshot
//     or a newer table.
//
// Commands and snapshots are versioned JSON. JSON is efficient enough because commands and snapshots are rare, and
// operators can read it with ordinary tools. Golden files test the formats. A released format must stay readable
// forever. A node rejects unknown fields, because a node that ignored a field would diverge from the others. New fields
// therefore need a new format version, which is written only once every node can read it.
package cluster
