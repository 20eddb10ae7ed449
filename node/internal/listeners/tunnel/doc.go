// Package tunnel carries the clients of a keyless edge to the storage nodes, which run their sessions
// and requests as if they were connected there.
//
// The edge's [Client] opens one stream for each connection and each HTTP request. It terminates TLS, QUIC and
// WebSocket, and does not decode the frames inside. A storage node's [Server] hands the stream to its frontends.
//
// Invariants:
//
//   - The server trusts an edge only for a client's address, origin and use of TLS. The other end of a tunnel must sign
//     in like any client.
//   - A tunnel reaches only the apps that its edge serves, and never the admin API.
//   - Until a client has signed in, the edge reads a frame only when the server requests one. The server's limits on
//     unauthenticated clients therefore work as they do without a tunnel.
//   - A slow client blocks only its own stream.
//   - Before a storage node stops or finishes draining, it moves its connections and completes its requests; see
//     [Server.Move].
package tunnel
