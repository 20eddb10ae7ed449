// Package tail is the real-time fan-out: it pushes new log entries to the sessions that
// subscribe to those logs, and tracks who is online.
//
// A [Hub] runs beside each replica. While the replica leads, each edge opens one stream to the
// hub and registers interest in logs. An entry appended to such a log is sent once to each
// interested edge. An [Edge] runs on every node. It keeps one stream to the leader of each shard
// it has interest in, and passes what arrives to its subscriptions, encoded once for all of them.
//
// Pushes are best effort, and the log is authoritative. Apply never waits for this package. Every possible loss becomes
// one signal to the subscriber, "behind, up to offset n", and the subscriber then reads the log:
//
//   - The frames of a stream are numbered, and one is sent every second even if it is empty. So
//     a dropped frame shows within a second, even the last one.
//   - Every push carries its range (after, upto], so a gap in one log shows too.
//   - After a leader change or a lost stream, the edge registers everything again. Each answer
//     carries the log's last offset.
//   - A session whose queue is full gets the signal once the queue has drained.
//
// A log with many subscriptions on one edge is delivered in paced rounds: see pacer.go.
//
// A push carries the origin from its command's header, so a protocol frontend can suppress the
// echo of a session's own action. Entries read from a log have no origin. A transient message
// is independent of the protocol; each frontend encodes it.
//
// Hubs also track presence. A user is online while some edge subscribes to their log, and edges report which of their
// users subscribe to a chat room. Like everything here, this is soft state. A new leader's hub rebuilds it within a
// second, and marks its results as incomplete until then.
//
// What always holds:
//
//   - An interest is registered first and then answered from the state, so nothing is lost
//     between the answer and the first push.
//   - The conversation's shard decides who may subscribe: in each answer, and afterwards through
//     the log's own entries. An entry that removes a member ends their subscription at that
//     entry, even if it overtakes the answer.
//   - A subscriber gets ranges (after, upto] without a gap, or "behind", or "ended".
package tail
