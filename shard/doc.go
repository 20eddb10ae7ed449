// Package shard hosts one node's replica of a shard.
//
// A shard is one raft group and the conversations and users whose slots it
// owns. Each node in the group runs a [Replica]. What a command means is the
// business of package state; here is what gets commands into the raft log, in
// which order, and how their answers come back:
//
//   - fair_queue.go, proposer.go: commands wait in a bounded, fair queue; one
//     goroutine packs whatever waits into one entry. One entry is in flight, a
//     second only when a full one waits.
//   - group_commit.go, session_rates.go, background.go: how long a command waits
//     for others, of its own shard and of the node's other shards.
//   - fsm.go: what raft calls. It hands entries to the state machine and knows
//     neither the replica nor what a command says.
//   - leadership.go: who leads, the barrier of a new leader, handing over.
//   - linearizable_read.go, leader_confirmation.go: strong reads. All reads that wait share one
//     confirmation, and only heartbeats and entries sent after they began count.
//   - snapshot_log_compaction.go: when the raft log is cut, counted in bytes.
//   - hash_checkpoints.go, scrub.go: how forks between replicas and rot on one disk
//     are found.
//
// A replica takes its stores and its transport as raft's own interfaces, so
// that it runs on a node, in the simulator and in a test alike.
//
// What always holds:
//
//   - The order of Submit on a leader is the order in the raft log, and answers
//     are told in that order; each call is told exactly once.
//   - An error of raft is never taken for "not applied": a command that was
//     handed to raft and got no answer is [ErrUncertain].
//   - A strong read sees every command that was answered before it was asked,
//     by whichever leader.
//   - Entry stamps that one leader proposes never go back.
//   - No entry is applied before this node's disk has it.
//   - The raft log is cut only up to what the state has made durable.
//   - An error of the stores or the state machine goes to Options.Fatal, after
//     which the replica applies nothing more.
//
// # Upgrading Raft
//
// Each guard against the library's behaviour has a test that fails without it:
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
