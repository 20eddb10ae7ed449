package node

import (
	"cmp"
	"log/slog"
	"net"
	"net/netip"
	"net/url"
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/admin/doctor"
)

// Settings that contradict what counts keep no node from starting: their operator is
// told what counts.

// doubtAddresses warns when the others look for this node elsewhere than it listens.
// That is right where something forwards to it, such as a container's port.
func (c Config) doubtAddresses(logger *slog.Logger) {
	i := slices.IndexFunc(c.Bootstrap.Nodes, func(b BootstrapNode) bool { return b.ID == c.Node })
	own := c.Bootstrap.Nodes[i]
	for _, a := range []struct{ setting, listens, others string }{
		{"listen.peer", c.Listen.Peer, own.Peer},
		{"listen.gossip", c.Listen.Gossip, own.Gossip},
	} {
		if elsewhere(a.listens, a.others) {
			logger.Warn("other nodes use the address in bootstrap.nodes, and this node listens on another one: something must forward there",
				"setting", a.setting, "listens", a.listens, "others_use", a.others)
		}
	}
}

// doubtfulAddresses returns the advertised addresses that the doctor should try. No node uses
// the one for HTTP, so nothing else would show that its host is wrong.
func (c Config) doubtfulAddresses() []doctor.Address {
	own := c.Bootstrap.Nodes[slices.IndexFunc(c.Bootstrap.Nodes, func(b BootstrapNode) bool { return b.ID == c.Node })]
	doubtful := slices.DeleteFunc([]doctor.Address{
		{Setting: "peer", Advertised: own.Peer, Listens: c.Listen.Peer},
		{Setting: "gossip", Advertised: own.Gossip, Listens: c.Listen.Gossip},
		{Setting: "quic", Advertised: own.QUIC, Listens: c.Listen.Client},
	}, func(a doctor.Address) bool { return !elsewhere(a.Listens, a.Advertised) })
	if u, err := url.Parse(BaseURL("http", own.HTTP)); err == nil && u.Host != "" && u.Host != c.Listen.Client {
		address := net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), u.Scheme))
		doubtful = append(doubtful, doctor.Address{Setting: "http", Advertised: address, Listens: c.Listen.Client})
	}
	return doubtful
}

// foreignAddresses returns the IP addresses for peers that none of the machine's interfaces has. The
// machine is behind NAT then, or its address has changed. That goes unnoticed while it can dial all others.
func (c Config) foreignAddresses(interfaces []net.Addr) []doctor.Address {
	own := c.Bootstrap.Nodes[slices.IndexFunc(c.Bootstrap.Nodes, func(b BootstrapNode) bool { return b.ID == c.Node })]
	return slices.DeleteFunc([]doctor.Address{
		{Setting: "peer", Advertised: own.Peer, Listens: c.Listen.Peer, Foreign: true},
		{Setting: "gossip", Advertised: own.Gossip, Listens: c.Listen.Gossip, Foreign: true},
	}, func(a doctor.Address) bool {
		at, err := netip.ParseAddrPort(a.Advertised)
		if err != nil || at.Addr().IsLoopback() || elsewhere(a.Listens, a.Advertised) { // doubtfulAddresses has the last kind
			return true
		}
		return slices.ContainsFunc(interfaces, func(has net.Addr) bool {
			network, ok := has.(*net.IPNet)
			return ok && network.IP.Equal(at.Addr().AsSlice())
		})
	})
}

// doubtPorts warns of addresses of first nodes that nobody can reach. They may be old: what
// counts is what the nodes say of themselves.
func (c Config) doubtPorts(logger *slog.Logger) {
	for _, n := range c.Bootstrap.Nodes {
		for _, a := range []struct{ setting, address string }{{"peer", n.Peer}, {"gossip", n.Gossip}, {"quic", n.QUIC}, {"http", trimScheme(n.HTTP)}} {
			_, port, err := net.SplitHostPort(a.address)
			if err == nil && !knownPort(port) {
				logger.Warn("an address in bootstrap.nodes has no port that anybody could listen on", "of", n.ID, "setting", a.setting, "address", a.address)
			}
		}
	}
}

// elsewhere tells whether who goes to an address surely misses a listener. Names may
// lead anywhere.
func elsewhere(listens, others string) bool {
	host, port, err := net.SplitHostPort(listens)
	otherHost, otherPort, otherErr := net.SplitHostPort(others)
	if err != nil || otherErr != nil {
		return false
	}
	if port != otherPort {
		return port != "0"
	}
	at, err := netip.ParseAddr(host)
	other, otherErr := netip.ParseAddr(otherHost)
	return err == nil && otherErr == nil && !at.IsUnspecified() && at.Unmap() != other.Unmap()
}

// doubtShards warns when the configuration names another number of shards than the
// cluster was founded with.
func (c Config) doubtShards(has int, logger *slog.Logger) {
	if c.Bootstrap.Shards != 0 && c.Bootstrap.Shards != has {
		logger.Warn("the cluster keeps the number of shards that it was founded with, whatever the configuration says",
			"setting", "bootstrap.shards", "configured", c.Bootstrap.Shards, "counts", has)
	}
}

// minKeyLength is the least length of a key that signs access tokens (RFC 7518, 3.2).
// Shorter keys work here, but some libraries refuse to sign with them.
const minKeyLength = 32

// warnOfKeys logs the apps whose keys are too short.
func warnOfKeys(apps []cluster.App, logger *slog.Logger) {
	for i := range apps {
		if len(apps[i].Key) < minKeyLength || len(apps[i].MasterKey) < minKeyLength {
			logger.Warn("a key of an app has fewer than 32 characters, and strict libraries sign no tokens with it: renew it", "app", string(apps[i].ID))
		}
	}
}
