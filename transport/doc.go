// Package transport carries opaque frames between two processes.
//
// Higher layers use only [Conn]. Its implementations are:
//
//   - For clients: QUIC (ALPN "quorate/1", on the first bidirectional stream), WebTransport (ALPN "h3", see
//     [WebTransportServer]) and WebSocket (subprotocol "quorate.v1"). One [Edge] accepts all three, and limits the
//     resources that unauthenticated clients can use.
//   - Between nodes: mutual TLS 1.3 over TCP, with certificates from the cluster's own [CA].
//   - For tests and the simulator: in-memory queues ([Pipe], [Network]). They block only on channels and timers, so
//     they work in virtual time.
//
// Nodes use TCP because, in measurements, QUIC cost more per command. Package transport/mux depends only on [Conn], so
// the choice of TCP is confined to node_conn.go.
//
// On every byte stream, a frame is its length as a uvarint, followed by its bytes:
//
//	| length, 1–5 | frame, length bytes |   a length of 0 is never a frame
//
// Invariants:
//
//   - A length is checked against the read limit before anything is allocated for it. Buffers grow with the bytes
//     received, not with the announced length.
//   - WriteFrames makes one write for each 64 KiB of data, regardless of the number of frames.
//   - Close sends its code after all earlier writes, and takes at most [CloseLinger].
//   - Each Close waits for the goroutines that its object started.
//
// # Costs
//
// A write system call costs about 7 µs, and each frame in it adds 0.1 to 0.6 µs. That is why WriteFrames takes many
// frames at once.
//
// An idle client connection holds no pooled read buffer. On QUIC it waits in a one-byte Peek, and on WebSocket it waits
// with the WebSocket library's own 512-byte buffer. The connection takes a buffer from the pool when data arrives. Each
// idle connection does hold a goroutine, which costs 4 KB. An event poller would save that memory, which might be
// worthwhile beyond 50,000 idle connections. These trade-offs would also change if package net gained kernel TLS or
// io_uring.
package transport
