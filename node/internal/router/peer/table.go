package peer

// Callers says which nodes may make an RPC. Each value includes the nodes of those before it.
type Callers uint8

const (
	// StorageNodes is the zero value, so edges are refused unless a row admits them.
	StorageNodes Callers = iota
	// EdgesWithKeys is for the RPCs that an edge needs to serve clients.
	EdgesWithKeys
	// AllNodes includes keyless edges, which are not trusted. Such an RPC must not read or change an app's data, except
	// on behalf of a client that signs in through that RPC.
	AllNodes
)

// Method declares one RPC. Exactly one of Handle, Inline and Stream is set.
type Method struct {
	Callers Callers
	// OnEdges makes edge nodes serve the RPC too. Its handler must then work without replicas and without the meta
	// group.
	OnEdges bool
	// WhileStarting allows Handle or Inline to be called before the node is ready.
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
