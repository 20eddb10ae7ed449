// Package optional declares interfaces that one package finds by type assertion and another implements.
//
// A failed type assertion is silent, so each implementation asserts its interface at compile time. Declaring the
// interface here allows that without a new public name. The lowest layers use this package, so it imports nothing,
// and their types are type parameters. Package node/internal/capability does the same for a node's features.
package optional

// Sized is a command that may be large. Size estimates its encoding in bytes.
type Sized interface{ Size() int }

// Brief is a command with a result of which a retry gets only a part.
type Brief[Result any] interface{ Remembered(r Result) Result }

// Frequent is a command that comes so often that its ids are worth keeping.
type Frequent[Reader, Names any] interface{ DecodeWith(in *Reader, n *Names) }

// HalfCloser is a connection that can close its sending side alone.
type HalfCloser interface{ CloseWrite() error }

// PeerRole is a connection between nodes that knows whether the other side is an edge node.
type PeerRole interface{ PeerIsEdge() bool }

// Links is a caller of peer RPCs that knows to which nodes it is connected.
type Links[NodeID any] interface{ Linked(node NodeID) bool }

// MemoryHost is a host with one pool for the memory of all requests.
type MemoryHost[Pool any] interface{ RequestMemory() *Pool }
