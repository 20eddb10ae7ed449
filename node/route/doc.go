// Package route forwards a command or a query to the replica that can answer it, on this
// node or another.
//
// A command goes to the leader of the shard that owns its slot, over the mux if that is another
// node. A [Router] treats its knowledge of leaders as hints: a replica that is not the leader
// says so and names the leader it knows. The local replica may answer a query with a bound ("at
// least offset n"). The leader answers a query without one.
//
// What always holds:
//
//   - Without a leader, a command is retried until its deadline. Its outcome is then unknown,
//     and the caller may repeat it with the same idempotency key. A leader's refusal, including
//     a full queue, is returned at once. So is the node's isolation, if the context asks for that (package failfast).
//   - The commands of one [Command.Sender] to one conversation or user are forwarded and retried in
//     the order of their arrival. Other commands may overtake them.
//   - Every request between nodes carries its shard and the epoch of the sender's slot map. The
//     receiver refuses it if it does not hold the slot, or if its shard has since been split or merged.
//   - A query carries its caller's timeout, and the replica stops working on it then.
package route
