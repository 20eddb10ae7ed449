// Package history records one run of the simulator: client calls and their responses, pushes, leader elections, faults
// injected by the nemesis, and the final state of the replicas.
//
// A Recorder collects events during the run and produces a History, which package check verifies. A History is plain
// data. It can be written as JSON, one event per line, and read back, so a newer checker can examine an old failure.
//
// Invariants:
//
//   - Times are virtual, and relative to the start of the recorder. Nothing in a history depends on the machine:
//     identical runs produce byte-identical histories.
//   - Events are in completion order. A call starts at At and gets its response at Until. One call is known to precede
//     another only if its Until is less than the other's At.
//   - An outcome is OK, Refused or Unknown. A Refused call was rejected by the cluster, and will never take effect. An
//     Unknown call may have taken effect, or may do so later.
//   - An event's Client identifies one instance of the client library, from sign-in to sign-out. Session guarantees
//     apply per Client.
package history
