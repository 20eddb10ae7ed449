// Package route forwards a command or a query to the replica that can answer it, on this
// node or another.
//
// A command goes to the leader of the shard that owns its slot, over the mux if that is another node. A [Router] treats
// the leaders that it has cached as hints: a replica that is not the leader returns a redirect. A query with a minimum
// offset may be answered by the local replica. A query without one is answered by the leader.
//
// What always holds:
//
//   - Without a leader, a command is retried until its deadline. Its outcome is then unknown, and the caller may repeat
//     it with the same idempotency key. A leader's refusal, including a full queue, is returned at once. A request also
//     fails at once if this node is isolated and the context enables that (package failfast).
//   - The commands of one [Command.Sender] to one conversation or user are forwarded and retried in the order of their
//     arrival. Other commands may overtake them.
//   - Every request between nodes carries its shard and the epoch of the sender's slot map. The receiver refuses it if
//     it does not hold the slot, or if its shard has since been split or merged.
//   - A query carries its caller's timeout, and the replica stops working on it when that expires.
package route
