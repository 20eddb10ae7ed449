// Package backup saves a cluster's data to a directory or an S3 bucket, and restores it into another cluster. A
// location contains:
//
//	key              the encryption parameters, if any
//	backups/ID       a [Manifest]: the apps, and the chunks of each shard and file
//	chunks/ab/ab…    rows, raft log entries or parts of files, named by their hash
//	running/…        the leases of running backups and prunes
//
// Invariants:
//
//   - A backup exists once its manifest does, and the manifest is written last. Backups share chunks, but none depends
//     on another's manifest.
//   - A location may hold the backups of several clusters. A prune deletes those of one, and no chunk that any other
//     needs.
//   - A cluster's backups are ordered by when they were made, even if a wrong clock dated some.
//   - Each shard is saved as of one log entry, while no row is in transit between two shards.
//   - Everything that is read is checked against its hash. Parity corrects damage that is confined to one of a file's
//     17 stripes.
//   - A restore goes through the raft logs, so the two clusters may have different nodes and shards. An app becomes
//     visible only when it is completely restored.
package backup
