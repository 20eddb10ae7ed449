// Package optional declares interfaces that one package finds by type assertion and another implements.
//
// A failed type assertion is silent, so each implementation asserts its interface at compile time. Declaring the
// interface here allows that without a new public name. The lowest layers use this package, so it imports nothing and
// takes their types as type parameters. node/internal/requests/frontend/capability.go does the same for a node's features.
package optional

// Sized is a command that may be large. Size estimates its encoding in bytes.
type Sized interface{ Size() int }

// Brief is a command whose result is only partly stored for retries. Remembered returns the stored part.
type Brief[Result any] interface{ Remembered(r Result) Result }

// Frequent is a command that is common enough to intern its ids. DecodeWith decodes it with a cache of id strings.
type Frequent[Reader, Names any] interface{ DecodeWith(in *Reader, n *Names) }

// HalfCloser is a connection that can close only its sending side.
type HalfCloser interface{ CloseWrite() error }

// PeerRole is a connection between nodes that can report whether the other side is an edge node.
type PeerRole interface{ PeerIsEdge() bool }

// Links is a peer RPC client that can report whether it is connected to a node.
type Links[NodeID any] interface{ Linked(node NodeID) bool }

// MemoryHost is a host with one pool for the memory of all requests.
type MemoryHost[Pool any] interface{ RequestMemory() *Pool }
