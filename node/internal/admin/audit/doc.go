// Package audit records what is done with operator keys and master keys, and reads that log back.
// The entries are rows of one shard; see state.AppendAudit.
//
// What always holds:
//
//   - A request runs only after an entry that covers it is stored. Its outcome follows later.
//   - The log never refuses a request. While its shard takes no writes, entries wait in a file of
//     the node. Where that fails too, and on edge nodes, they wait in memory and go to the node's log.
//   - Only fields that are listed by name reach an entry, so it has no secrets and no message bodies.
//   - The zero [Effect] is refused to read-only keys and is recorded, so a new route is safe by default.
package audit
