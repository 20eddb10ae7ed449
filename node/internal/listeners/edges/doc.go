// Package edges connects edge nodes, which serve clients and store nothing, to the storage nodes.
//
// An edge follows the table with a [Follower], and a storage node answers it with a [Service]. Every
// node has a [Guard] for the RPCs of edges, and a [Directory] of the edges that clients can be sent to.
//
// What always holds:
//
//   - An edge has app keys and the credentials of the file bucket only in memory.
//   - A keyless edge gets neither, and none of its RPCs names a user or an app. It reaches them only
//     through tunnels, in which clients sign in at a storage node; see package tunnel.
//   - No edge gets the key of the CA or of the gossip, and each changes only its own row of the table.
//   - A removed edge learns that it was removed, and nothing else.
package edges
