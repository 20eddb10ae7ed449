package main

import (
	"testing"

	"github.com/quorate/quorate/node"
)

func TestAdvertise(t *testing.T) {
	stored, moved := locationFlags{Host: "10.0.0.1", Port: 80}.advertised(), locationFlags{Host: "fd00::2", Zone: "b"}
	for name, tc := range map[string]struct {
		flags serveCmd
		plain bool
		want  node.BootstrapNode
	}{
		"a host without seeds": {serveCmd{locationFlags: moved}, false, stored},
		"seeds without a host": {serveCmd{Seeds: []string{"s"}}, false, stored},
		"a new address":        {serveCmd{Seeds: []string{"s"}, locationFlags: moved}, false, locationFlags{Host: "fd00::2", Port: 80, Zone: "b"}.advertised()},
		"a load balancer":      {serveCmd{AdvertiseURL: "https://chat/"}, false, node.BootstrapNode{Peer: stored.Peer, Gossip: stored.Gossip, HTTP: "https://chat", QUIC: "chat:443"}},
		"a proxy":              {serveCmd{AdvertiseURL: "https://chat"}, true, node.BootstrapNode{Peer: stored.Peer, Gossip: stored.Gossip, HTTP: "https://chat"}},
	} {
		cfg := node.Config{TLS: node.TLS{PlainClients: tc.plain}, Bootstrap: node.Bootstrap{Nodes: []node.BootstrapNode{stored}}}
		if tc.flags.advertise(&cfg); cfg.Bootstrap.Nodes[0] != tc.want {
			t.Errorf("%s: got %+v, want %+v", name, cfg.Bootstrap.Nodes[0], tc.want)
		}
	}
}
