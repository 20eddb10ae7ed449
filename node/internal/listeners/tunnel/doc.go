// Package tunnel carries the clients of a keyless edge to the storage nodes, which run their sessions
// and requests as if they were connected there.
//
// The edge's [Client] opens one stream for each connection and each HTTP request. It ends TLS, QUIC and
// WebSocket, and decodes nothing inside them. A storage node's [Server] hands the stream to its frontends.
//
// What always holds:
//
//   - The server believes nothing that an edge says, except a client's address, origin and use of TLS.
//     Whoever is at the other end of a tunnel must sign in like any client.
//   - A tunnel reaches only the apps that its edge serves, and never the admin API.
//   - Until a client has signed in, the edge reads a frame only when the server wants one. Its limits
//     on strangers therefore work as they do without a tunnel.
//   - A slow client holds up only its own stream.
//   - A storage node that stops or drains first moves its connections, and finishes its requests; see [Server.Move].
package tunnel
