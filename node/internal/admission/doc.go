// Package admission lets a storm of new connections in at a rate that keeps the connected users served.
//
// [Handshakes] paces TLS handshakes by how short of CPU the node is. [SignIns] bounds the sign-ins that
// run at once, so their rate follows how fast the shards answer.
//
// What always holds:
//
//   - Nobody waits while a permit is free, so a quiet node delays nothing.
//   - Waiters take turns by address or by app, and each waits for less than a client's timeout.
//   - Permits return after a bounded time, so neither a slow client nor a shard without a leader stops the others.
package admission
