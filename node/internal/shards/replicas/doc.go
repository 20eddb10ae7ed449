// Package replicas runs the shard replicas of one node.
//
// A [Set] opens and closes replicas as the meta group's table places them on the node; package
// holding keeps the durable record of that. A [Replica] is one shard's Raft member and state,
// with the indexes, the live-delivery hub and the event queues that follow its applied entries.
// While it leads, a replica also delivers its outbox and sweeps its due timers.
//
// Invariants:
//
//   - Opening, closing and quarantining replicas never overlap.
//   - A quarantined replica does not vote, lead or serve queries, even after a restart. [Set.Get] does not return it,
//     but [Set.All] does.
//   - A sealed replica refuses commands and strong reads with [ErrReshaped].
//   - The rows of a replica that has ended may be deleted at any time. A reader must check [Replica.Ended] after
//     reading.
package replicas
