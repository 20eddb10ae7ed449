// Package check verifies simulator histories. It checks the responses and pushes that clients received, and the final
// state of the replicas, against the numbered guarantees in docs/design/promises.md.
//
// A checker is a pure function of one history. Most need only one pass, because sequence numbers and offsets already
// give the order of a log. Membership and cursors also go through the Porcupine linearizability checker, with a limit
// on search steps. A search that reaches the limit is reported as its own kind of violation, so that it is not mistaken
// for a pass. Porcupine also checks the few friendship operations between each two users, without a limit.
//
// Invariants:
//
//   - There are no false positives: a history that meets the guarantees has no violation. A call with an unknown
//     outcome may be treated as applied or not applied.
//   - The same history always produces the same violations, in the same order.
//   - Each checker is tested with valid histories that must pass, and with histories that contain one defect that it
//     must find.
//
// The workloads are designed so that each guarantee can be checked:
//
//   - Messages: every read and push of an offset must return the same entry, and each text has one sequence number.
//     Each page and push is compared with what its reader could see at that offset.
//   - Objects: each save appends a marker to a list and increments a counter. All readers must see the markers in one
//     order, each once. At the end, every unique name must be free to claim again.
//   - Chat lists: a watched list must equal a freshly read one, and both must match each replica's logs.
//   - Friends: some order of the two users' calls must explain every response and the final state.
//   - Files, search and forwards: each step is retried until it succeeds, so each read has one correct result.
//   - Calls: accept, reject and cancel race each other and the timeout, and the record must match the responses.
//
// The guarantees must also hold after disk loss and restores.
//
// The following are not checked: admission to a group, ban expiry, remarks on friends, which messages "mark all read"
// covers, the title of a direct chat, and how quickly a watch is updated.
package check
