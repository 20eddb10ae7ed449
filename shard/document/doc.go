// Package document stores the objects of an app's custom classes. A class is a named collection, like a table. Each
// object is a document of named JSON values, called columns. It is stored in the slot (hash bucket) that its class and
// ID hash to. The package builds on package kernel, and is independent of conversations and users.
//
//   - save.go, delete.go: the commands that change an object. They enforce its ACL column and any expected version.
//   - unique_values.go: values that must be unique within a class.
//   - tombstone.go: tombstones, which keep an import from restoring a deleted object.
//   - size_limits.go: the size limits of an object.
//   - hook_event_queue.go, hook_event_settle.go: each object's queue of events for after-hooks, the calls to the app's
//     server after a save or a deletion.
//   - document.go, key.go: the storage format.
//   - query.go: reads, which may run on any goroutine while commands are applied.
//
// # Unique values
//
// Each unique value has an entry, which is a row that names the object that holds the value. The entry is stored in the
// slot that the value hashes to. That slot might be in a different shard from the object, and one command cannot change
// two shards. So an object acquires a value with three separate commands:
//
//  1. [Save] is refused, and returns the values that need a claim.
//  2. [Claim] writes a new random claim number into the value's entry.
//  3. [Save] is repeated with the claim numbers, which the object's row then lists.
//
// A caller that finds the value taken sends [Renounce] to the object that the entry names. Renounce checks whether that
// object's row lists the claim number. If the row does not, Renounce voids the number, which means that the row can
// never list the number later. The caller can then replace the claim. A number is also voided when its object drops the
// value or is deleted. The value's entry is then freed through the outbox, the shard's queue of changes for other
// slots.
//
// No two objects have the same value, because an object lists a number only while the value's entry has that number.
// The entry is reassigned or freed only after the object's own slot has voided the number. A number is voided only if
// the object's row does not list it. Void numbers are kept for as long as idempotency keys, so a delayed save with a
// void number is refused.
//
// No value stays taken forever. A node might crash between any two steps, and leave a claim that no object lists. The
// next caller that needs the value detects the abandoned claim, and takes the value over.
package document
