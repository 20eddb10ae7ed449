// Package audit records what is done with operator keys and master keys, and reads that log back.
// The entries are rows of one shard; see state.AppendAudit.
//
// Invariants:
//
//   - A request runs only after an entry that covers it is stored. Its outcome is recorded later.
//   - Auditing never fails a request. While the log's shard accepts no writes, entries are spooled to a local file. If
//     that fails too, or on an edge node, they stay in memory and are written to the node's logger.
//   - An entry contains only explicitly listed fields, so it has no secrets and no message bodies.
//   - The zero [Effect] is refused to read-only keys and is recorded, so a new route is safe by default.
package audit
