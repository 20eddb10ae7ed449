// Package scrub finds silent corruption. The [DivergenceDetector] compares the replicas' hash chains all the
// time, and a scrub reads all stored data back.
//
// A scrub has two phases. First every node verifies the checksums of its store files. Then every
// replica hashes its rows, each range of slots at one index of the Raft log, and the node that
// started the scrub compares the hashes.
//
// What always holds:
//
//   - A replica is quarantined only if all other voters, at least two, agree against it.
//   - One scrub quarantines at most one replica of a shard.
//   - A node with damaged files stops to rebuild only if the cluster can spare it.
package scrub
