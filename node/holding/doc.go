// Package holding knows which replicas a node's stores hold, and changes that when the meta
// group has moved, split or merged shards.
//
// The node's own copy of the meta group may be behind after a restart, so the stores have a
// [Ledger] of their own. [Ledger.Next] is pure; [Commit] makes what it says true on the disk.
//
// What always holds:
//
//   - The ledger never follows a table older than the last one that it has followed.
//   - A replica is deleted only when the table does not name its server any more, and no
//     later table will.
//   - A change is decided by one synced write to the log store, which also deletes the logs of
//     the replicas that end. The state store follows in one batch, again after a crash.
//   - An heir begins with all rows of its sealed parents in its slots, or with nothing.
package holding
