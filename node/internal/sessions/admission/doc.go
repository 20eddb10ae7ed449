// Package admission keeps a node responsive when it gets more work than it can do.
//
// The [Controller] admits the requests and sign-ins of every protocol. [Handshakes] paces TLS handshakes,
// which come before an app is known. Both wait in the same kind of fair queue.
//
// Invariants:
//
//   - No request waits while a permit is free, so a lightly loaded node adds no delay.
//   - Apps (or, for handshakes, addresses) take turns. Within an app, the user with the lowest recent usage goes first.
//   - Each wait is shorter than a client's timeout, and a refusal carries a retry time.
//   - Permits expire, so neither a slow client nor a shard without a leader blocks other requests.
//   - Raft, health checks, operators and the delivery of accepted messages need no permit.
package admission
