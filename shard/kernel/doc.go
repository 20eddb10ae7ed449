// Package kernel is what all subjects of a shard's state machine stand on: rows and
// the transactions that change them, answers to commands that come again, timers,
// and what one slot has to tell another. What the rows are about it does not know:
// that are the [Subjects], such as conversations, users and documents.
//
// [Core.Apply] takes committed entries in order. An entry is a stamp and up to 256
// commands; each command gets one [Result]. Apply is pure: it reads nothing but its
// own rows and the entry, so replicas that have applied the same entries hold the
// same bytes. Time is the entry's stamp. A refusal is a result that all replicas
// agree on; a command that is not known is an error, upon which the host stops
// before the replicas fork.
//
// Rows lie in a Pebble that may be shared with other shards and has no WAL; key.go
// draws the keys. All rows of a subject begin with its slot, so a shard is one range
// of keys and its record, the first of them, says which entry the range is at. The
// record is written in the same batch as what the entries changed.
//
//   - command.go, raft_entry.go, result.go: what may be asked and answered, and how it is
//     encoded for years;
//   - core.go, txn.go, batch.go, overlay*.go: the entry that is being applied, the batch
//     of some entries with the hash chain over all writes, and what the batch has
//     written so far; row_bundle.go: rows that the commands of an entry share;
//   - row_cache.go: decoded rows; row_memory.go, with packed_cache.go, key_filter.go, row_tail.go
//     and table_hint.go: what answers a read without the store;
//   - idempotency*.go, timer.go, outbox*.go, scrub.go: what all subjects use;
//   - view.go: how queries read, from any goroutine while Apply runs. Each reads
//     through one iterator, so it sees the rows of one applied index, even if the
//     shard's range is replaced by an install meanwhile.
//
// What always holds:
//
//   - What a command changes lies under the one slot the command is for.
//   - A command whose token is remembered changes nothing: its answer is the first
//     one's.
//
// A durable form that has grown says what is new in a later version, in more flags
// or, of a command, after all else; and only where something is new. So old rows
// and old commands are read, and what does not use what is new is written as ever.
package kernel
