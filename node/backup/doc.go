// Package backup takes what a cluster holds into a directory or an S3 bucket, and puts it into
// another cluster.
//
//	key              how the rest is encrypted, if it is
//	backups/ID       a [Manifest]: the apps, and the chunks of each shard and file
//	chunks/ab/ab…    rows, entries of raft logs or parts of files, named by their hash
//	running/…        who is writing or deleting just now
//
// What always holds:
//
//   - A backup is there when its manifest is, which is written last. Each one is whole: it
//     shares chunks with others, and needs none of their manifests.
//   - A location may hold the backups of several clusters. A prune deletes those of one, and no chunk
//     that any other needs.
//   - A cluster's backups are ordered by when they were made, even if a wrong clock dated some.
//   - Each shard is saved as it was at one entry, and no row is between two shards meanwhile.
//   - What is read is checked against its hash. Damage within one sixteenth of a file is mended.
//   - A restore goes through the raft logs, so the two clusters need not be alike. An app
//     appears when all of it is there.
package backup
