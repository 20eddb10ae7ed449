// Package shard hosts one node's replica of a shard.
//
// A shard is one Raft group, with the conversations and users whose slots it owns. Each node in the group runs a
// [Replica]. Package state defines what commands mean. This package orders commands, appends them to the Raft log and
// returns their results:
//
//   - fair_queue.go, proposer.go: commands wait in a bounded, fair queue, and one goroutine packs them into entries.
//     Normally one entry is in flight at a time. A second entry is proposed meanwhile only if the waiting commands fill
//     it.
//   - group_commit.go, session_rates.go, background.go: how long a command waits to be batched with other commands of
//     its shard and of the node's other shards.
//   - fsm.go: the raft.FSM. It passes entries to the state machine, and depends on neither the replica nor the content
//     of commands.
//   - leadership.go, leader_transfer.go: leader tracking, leadership transfer, and the Raft barrier with which a new
//     leader waits until all earlier entries are applied.
//   - linearizable_read.go, leader_confirmation.go: strong (linearizable) reads. All waiting reads share one
//     confirmation that this replica is still the leader. Only heartbeats and entries that were sent after the reads
//     began count toward that confirmation.
//   - snapshot_log_compaction.go: when the Raft log is truncated, based on its size in bytes.
//   - hash_checkpoints.go, scrub.go: detection of diverged replicas and of disk corruption.
//
// A replica takes its stores and its transport as Raft's own interfaces, so the same code runs on a node, in the
// simulator and in tests.
//
// Invariants:
//
//   - A leader appends commands to the Raft log in the order of Submit, and delivers their outcomes in that order,
//     unless Submit refuses a command at once. Each call gets exactly one outcome.
//   - A Raft error is never assumed to mean "not applied". A command that Raft accepted but returned no result for
//     fails with [ErrUncertain].
//   - A strong read sees every command that any leader acknowledged before the read began.
//   - The timestamps of one leader's entries never decrease, except after a [kernel.Rewind]. Below the format level
//     [kernel.RewindLevel], the proposer enforces that order. From that level on, the state machine enforces it when it
//     applies an entry.
//   - No entry is applied before it is on this node's disk.
//   - The Raft log is truncated only up to the index at which the state is durable.
//   - An error from the stores or the state machine goes to Options.Fatal. After that, the replica applies nothing.
//
// # Upgrading Raft
//
// The package works around the library behaviours below. Each workaround has a test that fails without it:
//
//   - VerifyLeader counts responses to old heartbeats: see observedTransport
//     (TestStrongReadIsNeverStale).
//   - A new leader may not have applied what its predecessor acknowledged, so a barrier in its own term
//     precedes its first strong read (TestStrongReadOfANewLeaderWaitsForItsBarrier).
//   - A second transfer to a stalled follower ignores its timeout: see failedTransfers
//     (TestRetriedTransferBlocksNoCommands).
//   - A transfer that never ends blocks all commands. The replica then restarts its Raft instance,
//     without waiting for dead nodes (TestStuckTransferIsNoticed, TestRaftIsRestarted,
//     TestRaftIsRestartedBesideADeadNode).
//   - After a snapshot, Raft reads the term of the state's last entry from the log, so that entry is
//     never truncated (TestSnapshotOfAnIdleLeader).
package shard
