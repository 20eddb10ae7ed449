package leanrest

import (
	"net"
	"net/http"
	"net/netip"
	"strings"
)

// clientIP is like clientAddress, but always returns a plain IP address. For IPv6, that is the first address of the
// client's /64 network.
func clientIP(r *http.Request) string { return strings.TrimSuffix(clientAddress(r), "/64") }

// clientAddress returns the client's IP address, or "" if it is unknown. For IPv6 it returns the whole /64 network,
// because an ISP gives such a network to a single customer.
//
// If the connection comes from a private or loopback address, it is assumed to come from a proxy. The client's address
// is then the last entry of X-Forwarded-For, and is unknown without that header.
func clientAddress(r *http.Request) string {
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	address, err := netip.ParseAddr(host)
	if err != nil {
		return ""
	}
	if address = address.Unmap(); address.IsPrivate() || address.IsLoopback() {
		forwarded := r.Header.Values("X-Forwarded-For")
		if len(forwarded) == 0 {
			return ""
		}
		all := strings.Split(forwarded[len(forwarded)-1], ",")
		if address, err = netip.ParseAddr(strings.TrimSpace(all[len(all)-1])); err != nil {
			return ""
		}
		address = address.Unmap()
	}
	if address.Is6() {
		network, _ := address.Prefix(64) // cannot fail: an IPv6 address has 128 bits
		return network.String()
	}
	return address.String()
}
