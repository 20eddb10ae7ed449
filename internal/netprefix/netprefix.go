// Package netprefix groups client addresses into the networks that limits count.
package netprefix

import "net/netip"

// Of returns the network that an address is counted with: itself for
// IPv4, its /64 for IPv6, and nothing, which is one network too, for what is no
// IP address.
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
