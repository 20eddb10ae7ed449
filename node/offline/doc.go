// Package offline inspects the data directory of a stopped node: its copy of the cluster's
// state, each shard, and the messages of a conversation. It shows an operator what one replica
// has, whatever the others say. A [BackupSource] makes a backup of such directories.
//
// What always holds:
//
//   - Nothing is written to the directory: the file system it is opened with refuses writes.
//     The disk may be mounted read-only.
//   - The directory of a running node is refused, except by [Keys]. No lock is held for longer than a starting
//     node waits, so a node can start on a directory that is being read.
//   - The state on disk is as of some entry of its raft log. Later messages are found by
//     applying the rest of the log in memory. The end of a log may never have been committed;
//     the result says where that part begins.
package offline
