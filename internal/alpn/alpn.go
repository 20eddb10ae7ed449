// Package alpn names the TLS application protocols of the peer port that several packages use.
package alpn

const (
	// Node is the protocol of connections between nodes.
	Node = "quorate-node/1"
	// Probe means that the caller only reads the node's certificate. The handshake always fails, and the node does not
	// log the failure. Earlier versions do not support it, so callers offer Node too.
	Probe = "quorate-probe/1"
)
