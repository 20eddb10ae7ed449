// Package outlet stores the replicated state of event delivery: for each sink (an app's
// webhook, a push service), its cursor, its retry queue and its dead letters.
//
// An app may have several sinks, called outlets here. For each, a shard has a cursor ([Place]).
// Everything up to the cursor has been delivered, except the later entries of the conversations
// in the retry queue ([Late]). So a conversation whose delivery fails delays no other. Sending
// a message writes nothing here: the cursor advances over many entries at once, after their
// delivery. Entries that fail for too long become a dead letter ([Letter]), which waits for an
// operator while delivery continues after it.
//
// Invariants:
//
//   - A cursor never moves back.
//   - A [Move] carries the cursor's previous move count, so a former leader's stale move is refused.
//
// The rows are stored under the shard's first slot. [Inherit] creates those of the shards that
// a split or merge makes.
package outlet
