// Package edges connects edge nodes, which serve clients and store nothing, to the storage nodes.
//
// An edge keeps its copy of the cluster table current with a [Follower], and a storage node serves those requests with
// a [Service]. Every node has a [Guard] for RPCs from edges, and a [Directory] of the edges that clients can be sent
// to.
//
// Invariants:
//
//   - An edge holds app keys and the file bucket's credentials only in memory.
//   - A keyless edge gets neither, and none of its RPCs names a user or an app. It reaches users and apps only through
//     tunnels, in which clients sign in at a storage node; see package tunnel.
//   - No edge gets the CA key or the gossip key, and an edge can change only its own row of the table.
//   - A removed edge learns that it was removed, and nothing else.
package edges
