// Package ask defines the read queries that protocol frontends send to a shard, and
// executes them on the replica. A query combines several reads of the state in one round trip.
//
// Nodes may run different releases, so both formats of a query, JSON and binary, name its fields: an
// unknown field is ignored, and an unknown query is refused. A query concerns one shard. A
// caller that needs several splits its query by the shard of each root.
//
// Invariants:
//
//   - A user sees only what they may see. The empty user is the app, which sees all its data.
//   - For each conversation, an answer is a consistent snapshot, and gives the offset of
//     the conversation's log at that moment.
package ask
