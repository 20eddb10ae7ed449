// Package telling delivers conversation events to external sinks, such as an app's webhook
// and push services, with retries and dead letters. It runs beside every replica; only the
// leader delivers. A sink is an [Outlet].
//
// What always holds:
//
//   - Every entry is delivered at least once, and a conversation's entries in order. If a
//     leader dies after a delivery and before recording it, the next leader repeats it.
//   - Delivery delays no acknowledgement, and no sink another. A conversation waits for a slow one
//     for about a second, unless the sink is slow for very many.
//   - Undelivered entries stay in their logs; only their offsets are stored. After a day of
//     retries they become a dead letter, which an operator redelivers or drops.
//   - When a conversation is destroyed, its undelivered entries are dropped and only the
//     destruction is delivered. Imported entries are not delivered.
//   - The sink of package peopleevent gets that package's logs in place of conversations.
//
// backlog.go tracks recently active conversations, in memory, on every replica. replica.go
// starts and stops a dispatcher for each sink. dispatcher.go handles new entries,
// and retry_queue.go failed ones. dead_letter.go decides when to give up, and redelivers.
// tasks.go runs deliveries concurrently. delivery.go sends a range of one conversation's log,
// and conversation_filter.go skips conversations that a sink has no use for. lookahead.go shows
// push sinks the entries behind one that has failed.
package telling
