// Package identity checks at startup that a node's data directory is the store that the
// cluster knows, and not a lost, replaced or outdated disk. Raft relies on voters remembering
// their state: a node that has lost it must not vote as if it had not.
//
// The file store.json in the directory names the cluster, the node and the store. The meta
// group also records each node's store ([cluster.Store]). [Look] reads the directory, peers
// report what they know in an [Answer], and [View.Decide] combines the two. Decide is pure:
// the node does the querying, waiting and writing.
//
// What always holds:
//
//   - A node whose store the cluster knows, and which has another store or none, does not
//     take part until its operator declares the disk lost. It then gets a store of the next
//     generation. The declaration holds for that one start, and permanently once the cluster
//     has recorded it.
//   - A node with an old copy of its disk does not take part either, if a peer has seen a
//     later mark of that disk; see [Marks].
//   - A cluster is founded by all its initial nodes, once each has reported in the same round
//     that it is empty, or by a majority of them if the operator says so. Each founder records
//     the founders' stores before raft starts, so that a founder that starts later finds itself
//     among them.
//   - Data written before stores had ids do not show which founding they belong to. At their
//     first start, raft runs on them only after a majority of the initial nodes has responded.
//   - Generation 1 is for founding stores and for those from before stores had ids. A node that
//     comes later without data gets a later generation, so two stores are never the same raft server.
//   - A store that responds is not lost, whatever the operator declares about its node.
//   - The contents of a directory are never deleted, only moved aside.
//
// # Replacing a lost disk
//
// Raft's servers are stores, not nodes. A later store has its generation in its server name, and a
// replica drops requests for another generation. To Raft, the lost server has died and never returns,
// which is a case that it handles. Each group's leader removes that server, adds the new one without a
// vote, and promotes it when it has caught up. No acknowledged write is lost:
//
//  1. The write is on a majority of the old members, counting the lost one.
//  2. While the lost server is a member, every leader needs a majority without its vote. That majority
//     includes a server that has the write.
//  3. Each membership change is committed by a leader that has the write, and by a majority of the new
//     members, which overlaps every majority of the old.
//  4. The new server votes only for candidates that know the change that made it a voter, and therefore
//     everything committed before it.
package identity
