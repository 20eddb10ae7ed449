// Package wire defines the basic types that cross a connection: IDs, error codes, the error type, and size limits.
//
// The frames themselves are protocol buffers, in wire/pb (the schema is wire/quorate.proto). Every client transport
// carries the same bytes: a frame is its length as a uvarint, followed by the protobuf. Raft log records have a
// separate schema, in shard/state. A frame may change with a negotiated version, but a log record must be readable for
// years.
//
// Invariants:
//
//   - App, user, conversation, message, node and shard IDs each have their own type.
//   - A number on the wire is never renumbered; new ones are added at the end.
//   - Sizes are checked before anything is allocated or decoded.
package wire
