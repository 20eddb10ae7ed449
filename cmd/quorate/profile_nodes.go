package main

import (
	"net/url"
	"slices"

	"github.com/quorate/quorate/node"
)

// follow updates the servers of a saved profile that has Follows set. via is the server that listed the nodes. If via
// is not one of the nodes, it is a proxy or a tunnel. Nothing changes then, because the nodes' own addresses may be
// unreachable from here.
func (c connection) follow(nodes []string, via string) {
	p, err := loadProfile()
	if err != nil || !p.Follows || len(c.Server) > 0 || !slices.Contains(nodes, via) {
		return
	}
	servers := appendMissing(slices.DeleteFunc(slices.Clone(p.Servers), func(server string) bool {
		return slices.Contains(p.Nodes, server) && !slices.Contains(nodes, server)
	}), nodes...)
	if !slices.Equal(servers, p.Servers) || !slices.Equal(nodes, p.Nodes) {
		p.Servers, p.Nodes = servers, nodes
		_, _ = p.store() // best effort: the profile may be read-only
	}
}

// nodeURLs returns the node URLs that protect the master key in transit at least as well as via does.
func nodeURLs(s *node.Status, via string) (urls []string) {
	for i := range s.Nodes {
		if at := s.Nodes[i].URL; at != "" && protection(at) >= protection(via) {
			urls = appendMissing(urls, at)
		}
	}
	return urls
}

// protection ranks a URL's transport security: 2 for TLS, 1 for plain HTTP on loopback, and 0 for plain HTTP on a
// network.
func protection(server string) int {
	switch u, err := url.Parse(server); {
	case err == nil && u.Scheme == "https":
		return 2
	case err == nil && locationFlags{Host: u.Hostname()}.loopback():
		return 1
	default:
		return 0
	}
}

func appendMissing[T comparable](list []T, more ...T) []T {
	for _, one := range more {
		if !slices.Contains(list, one) {
			list = append(list, one)
		}
	}
	return list
}
