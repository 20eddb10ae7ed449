// Package netprefix groups client addresses into the networks to which limits apply.
package netprefix

import "net/netip"

// Of returns the network of a host:port address: a /32 for IPv4, and a /64 for IPv6. For anything else it returns the
// zero prefix, so all such addresses count as one network.
func Of(remote string) netip.Prefix {
	ap, err := netip.ParseAddrPort(remote)
	if err != nil {
		return netip.Prefix{}
	}
	addr, bits := ap.Addr().Unmap().WithZone(""), 64
	if addr.Is4() {
		bits = 32
	}
	prefix, err := addr.Prefix(bits)
	if err != nil {
		return netip.Prefix{}
	}
	return prefix
}
