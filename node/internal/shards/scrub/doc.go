// Package scrub finds silent corruption. The [DivergenceDetector] compares the replicas' hash chains all the
// time, and a scrub reads all stored data back.
//
// A scrub has two phases. First every node verifies the checksums of its store files. Then every
// replica hashes its rows, each range of slots at one index of the Raft log, and the node that
// started the scrub compares the hashes.
//
// Invariants:
//
//   - A scrub quarantines a replica only if all other voters, at least two, agree on a different hash.
//   - One scrub quarantines at most one replica of a shard.
//   - A node with damaged files stops to rebuild only if every Raft group has a quorum without it.
package scrub
