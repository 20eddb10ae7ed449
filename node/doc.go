// Package node runs one process of a cluster. It contains only wiring: it creates the parts in node/internal, connects
// them, runs them and closes them. Each open_*.go file wires one area. The api_*.go files export the API for programs
// that embed a node.
//
// A client's request takes this path:
//
//	transport.Edge → session → operations → route ─┬─ shard.Replica on this node
//	                                               └─ mux → the leader's node
//
// A request can append entries, such as messages, to the log of a conversation or a user. Those entries reach the
// subscribed clients by this path:
//
//	state.Apply → tail.Hub → stream → tail.Edge → session, on every node
//
// Invariants:
//
//   - Parts are closed in the reverse of the order in which they were opened.
//   - A store error ends the process through Env.Fatal, because a node with an unreliable disk must not serve requests.
//   - The clock, the disk and both networks come from an [Env], so that a simulator can run whole nodes in one process.
package node
