package transport

import "net"

// needsAddressValidation reports whether a client must prove, with a QUIC Retry, that it is reachable at its address
// before the node keeps state for it. That costs a round trip, so it is required only under load.
func (e *Edge) needsAddressValidation(net.Addr) bool {
	if e.handshakeRate.Allow() && !e.pending.busy() {
		return false
	}
	e.stats.retries.Add(1)
	return true
}
