// Package ask defines the read queries that protocol frontends send to a shard, and
// executes them on the replica. A query combines several reads of the state in one round trip.
//
// Nodes may run different releases. So both encodings of a query, JSON and binary, identify its fields by name. An
// unknown field is ignored, and an unknown query is refused. A query concerns one shard. A caller that needs several
// shards splits its query by the shard that owns each conversation, user or object.
//
// Invariants:
//
//   - A user sees only the data that they may read. An empty user ID stands for the app, which sees all its data.
//   - For each conversation, an answer is a consistent snapshot, and gives the offset of
//     the conversation's log at that moment.
package ask
