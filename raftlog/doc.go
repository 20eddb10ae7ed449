// Package raftlog stores the durable Raft data of all shards of a node.
//
// A node has two Pebble stores, which [Open] opens together. The log store holds the Raft log and the stable state
// (term and vote) of every shard. Writes of entries and stable state are synced, and one sync of the log store's
// write-ahead log serves all waiting shards. The state store holds the shards' state, and has no write-ahead log. Each
// batch that is written to the state store updates the shard's record, a row with the last applied index. After a
// crash, Raft replays the entries after that index.
//
//   - [Group] is one shard's raft.LogStore and raft.StableStore.
//   - [Eager] is the same log for a running Raft instance. It syncs commands in the background, and reports how far the
//     log is synced.
//   - [Snapshots] is one shard's raft.SnapshotStore. It holds no data: taking a snapshot flushes the state store, and
//     sending one streams the shard's key range. A received snapshot is staged in tables beside the store, and then
//     replaces the range atomically.
//   - [GuardVotes] makes a vote a single write, for any raft.StableStore.
//
// Invariants:
//
//   - When [Group.StoreLogs], a Group's Set method or [Installer.Install] returns, the data is on disk.
//   - Entries, votes and truncations reach the disk in the order of the calls.
//   - The log has no gap, and contains every entry that the flushed state lacks. If Raft requests the deletion of such
//     entries, they are kept until the state is flushed.
//   - An entry that the flushed state includes is never replaced.
//   - A snapshot is installed only if it is newer than the state.
//   - A vote is on disk together with its term, or not at all.
//   - After a store error or a write timeout, nothing more is acknowledged. Options.Fatal is called, and the process
//     should exit. A write that has timed out may still reach the disk, so it is unsafe to continue.
//
// The package does not interpret entries or rows. It reads the state's own record of its index, term and configuration
// through a [MetaReader].
//
// It uses package time for time and a vfs.FS for the disk, so a simulator can replace both. No mutex is held during a
// write, a wait or a callback.
//
// # Upgrading Raft or Pebble
//
// The package works around the library behaviours below. Each workaround has a test that fails without it. After an
// upgrade, check these tests, and also those that the comments of [Stores] and [Snapshots] name:
//
//   - Raft writes a vote in two steps: see [Votes] (TestVoteCutBetweenItsValues, TestGuardVotes,
//     TestBoltVoteIsOneWrite).
//   - Raft truncates past what the state has flushed (TestPowerLossIsNoticed).
//   - Raft lets committed entries pile up behind a slow apply: see [Group.SetBacklog] (TestBacklogHoldsAppends,
//     TestBacklogIsWired).
//   - Raft's entries keep their commands' results alive, so the entry cache ([ring]) holds copies
//     (TestRecentEntriesPinNoResults).
//   - Raft panics on a store error, which hides the cause (TestNobodyGoesOnWhileTheProcessEnds).
//   - Pebble mistakes a flipped byte in its newest write-ahead log for a torn write. [Open] checks the file first, and
//     a node that stops gracefully records the file's checksum (TestFlippedByteIsNoTornWrite,
//     TestFileChangedWhileStopped).
//   - A Pebble flush can drop the old versions of rows before the batch that replaces them is visible. So readers check
//     the state's record and retry (TestViewWaitsForItsRows).
//   - Opening a store waits for running compactions, so none starts before both stores are open
//     (TestOpenWaitsForNoCompaction).
//   - Pebble does not repeat a refused request to start a compaction (TestRefusedCompactionIsNotForgotten).
//   - Deleted entries keep their space until more is written: see [Stores.Reclaim] (TestReclaim).
//   - Pebble's estimates miss many deletions, so [Stores.StateUsage] reads the tables directly (TestStateUsage).
package raftlog
