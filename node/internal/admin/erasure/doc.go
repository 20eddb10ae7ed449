// Package erasure erases a user or a conversation from the cluster, and proves that it did.
//
// The node that gets the request coordinates two phases. First the leader of each shard sweeps all
// its rows and erases those that match, repeatedly, until a sweep of all shards finds none. Then
// each node purges its logs and stores, so that no deleted byte stays in its files.
//
// An erasure stores no progress, except tombstones of files. A failed erasure can be run again.
package erasure
