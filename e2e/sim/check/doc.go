// Package check judges histories: whether what clients were answered and
// pushed in a run of the simulator, and what the replicas were at its end, can
// be what the promises say. docs/design/promises.md has the promises by their numbers.
//
// A checker is a pure function of one history. Nearly all are one pass over it:
// a log needs no search for an order, since each message says which place it
// has. Members and cursors are also given to porcupine, which searches, for a
// bounded time; a search that was given up is a violation of its own kind, so
// that nobody takes it for a pass. It also orders the few deeds of two friends,
// without a bound.
//
// What always holds:
//
//   - A violation is certain: no history that keeps the promises has one.
//     Unknown outcomes may have happened or not, whatever suits.
//   - The same history always has the same violations, in the same order.
//   - Each checker has a table of histories with one thing wrong, which it must
//     find, beside good ones, which it must pass.
//
// The workloads are built so that each guarantee can be decided:
//
//   - Messages: whatever anyone reads or is pushed for an offset must be the same at all times, and
//     each text has one sequence number. Each page and push is judged by what its reader could see at
//     that offset.
//   - Objects: each save appends a marker to a list and increments a counter. All readers must see the
//     markers in one order, each once. At the end, every unique name must be free to claim again.
//   - Chat lists: a watched list must equal a freshly read one, and both must follow from each
//     replica's logs.
//   - Friends: some order of the two users' calls must explain every response and the final state.
//   - Files, search and forwards: each step is repeated until it succeeds, so each read has one right
//     result.
//   - Calls: accept, reject and cancel race each other and the timeout, and the record must match the
//     responses.
//
// Lost disks and restores excuse no violation. Nothing checks who is admitted to a group or refused,
// the expiry of a ban, remarks on friends, which messages "mark all read" covers, the title of a direct
// chat, or how quickly a watch is updated.
package check
