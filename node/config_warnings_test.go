package node

import (
	"net"
	"strings"
	"testing"
)

// TestDoubts: settings that contradict what counts keep no node from starting, and
// each is told in one line that says what counts.
func TestDoubts(t *testing.T) {
	bubble(t, func(t *testing.T, c *testCluster) {
		n1, log := c.nodes[0], &diary{}
		n1.tune = func(e *Env) { e.Logger = log.logger() }
		for _, tc := range []struct {
			name string
			edit func(*Config)
			want []string
		}{
			{"nothing", func(*Config) {}, nil},
			{"no number of shards", func(c *Config) { c.Bootstrap.Shards = 0 }, nil},
			{"a name, and all addresses of the machine", func(c *Config) { c.Listen.Peer = "0.0.0.0:1" }, nil},
			{"no addresses for others", func(c *Config) { c.Bootstrap.Nodes[0].Peer = "" }, nil},
			{"shards", func(c *Config) { c.Bootstrap.Shards = 8 }, []string{"bootstrap.shards configured=8 counts=4"}},
			{
				"ports", func(c *Config) { c.Listen.Peer, c.Listen.Gossip = "p:7", "g:8" },
				[]string{"listen.peer listens=p:7 others_use=n1:1", "listen.gossip listens=g:8 others_use=n1:3"},
			},
			{
				"addresses", func(c *Config) { c.Listen.Peer, c.Bootstrap.Nodes[0].Peer = "10.0.0.1:1", "10.0.0.2:1" },
				[]string{"listen.peer listens=10.0.0.1:1 others_use=10.0.0.2:1"},
			},
		} {
			c.stop(n1)
			log.take()
			n1.edit = tc.edit
			c.start(n1)
			c.awaitServing(n1)
			said := log.take()
			if n := strings.Count(said, "setting="); n != len(tc.want) {
				t.Errorf("%s: %d warnings, want %d:\n%s", tc.name, n, len(tc.want), said)
			}
			for _, want := range tc.want {
				if !strings.Contains(said, "setting="+want) {
					t.Errorf("%s: it does not say %q:\n%s", tc.name, want, said)
				}
			}
		}
	})
}

func TestDoubtfulAddresses(t *testing.T) {
	for want, own := range map[string]BootstrapNode{
		"":                             {HTTP: "10.0.0.1:1", QUIC: "10.0.0.1:1", Peer: "n1:2"},
		"http=chat:https":              {HTTP: "https://chat"},
		"quic=10.0.0.2:1 http=other:1": {HTTP: "other:1", QUIC: "10.0.0.2:1"},
		"peer=n1:8 gossip=n1:9":        {Peer: "n1:8", Gossip: "n1:9"},
	} {
		c := Config{Listen: Listen{Client: "10.0.0.1:1", Peer: ":2", Gossip: ":3"}, Bootstrap: Bootstrap{Nodes: []BootstrapNode{own}}}
		var got []string
		for _, a := range c.suspectAddresses() {
			got = append(got, a.Setting+"="+a.Advertised)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%+v: got %v, want %s", own, got, want)
		}
	}
}

func TestChangedMachineAddress(t *testing.T) {
	interfaces := []net.Addr{&net.IPNet{IP: net.ParseIP("192.0.2.1"), Mask: net.CIDRMask(24, 32)}}
	for host, want := range map[string]int{"192.0.2.1": 0, "192.0.2.9": 2, "[2001:db8::1]": 2, "127.0.0.2": 0, "n1.test": 0} {
		c := Config{Listen: Listen{Peer: ":2", Gossip: ":3"}, Bootstrap: Bootstrap{Nodes: []BootstrapNode{{Peer: host + ":2", Gossip: host + ":3"}}}}
		if got := c.foreignAddresses(interfaces); len(got) != want {
			t.Errorf("%s: the doctor tries %+v, want %d addresses", host, got, want)
		}
	}
}
