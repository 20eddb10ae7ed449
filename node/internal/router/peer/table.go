package peer

// Callers says which nodes may make an RPC. Each value includes the nodes of those before it.
type Callers uint8

const (
	// StorageNodes is the zero value, so edges are refused unless a row admits them.
	StorageNodes Callers = iota
	// EdgesWithKeys is for the RPCs that it takes to serve clients.
	EdgesWithKeys
	// AllNodes includes keyless edges, which are not trusted. Such an RPC must not read or change
	// what belongs to an app, except for a client who signs in through it.
	AllNodes
)

// Method declares one RPC. Exactly one of Handle, Inline and Stream is set.
type Method struct {
	Callers Callers
	// OnEdges has edge nodes serve it too. Its handler must then need no replica and no meta group.
	OnEdges bool
	// WhileStarting has Handle or Inline called even before the node serves.
	WhileStarting bool

	// Handle runs in a goroutine of its own, with a timeout. The mux bounds how many requests
	// another node can have open.
	Handle Handler
	// Inline runs in the order in which the other node sent its requests, and must not block.
	Inline func(body []byte, reply func([]byte, error))
	Stream StreamHandler
}

// Table has RPCs by their numbers. A number without a row has no handler, and is refused to edges.
type Table map[uint8]Method
