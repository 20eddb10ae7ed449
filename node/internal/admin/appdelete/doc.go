// Package appdelete removes the rows and files of a deleted app, and clears an empty app for a restore.
//
// A [Deleter] coordinates the work, and calls the [Server] of each shard's leader.
//
// Invariants:
//
//   - Rows are deleted only while the cluster's metadata lists their app as a [cluster.ClosedApp].
//   - That entry is the only state of a deletion, so any node can repeat it from the start.
//   - A file's content is removed before the row that references it.
//   - The app's id is released for reuse only when no row is left, and nothing that is still in transit can add one.
//   - Raft logs are not truncated, so the next backup still allows a restore to before the deletion.
package appdelete
