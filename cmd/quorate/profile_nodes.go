package main

import (
	"net/url"
	"slices"

	"github.com/quorate/quorate/node"
)

// follow updates the servers of a profile that "cluster init" has made. via is the server that
// has named the nodes. If it is not one of them, it is a proxy or a tunnel, and the nodes' own
// addresses may mean nothing here.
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
		_, _ = p.store() // one that cannot be written stays as it is
	}
}

// nodeURLs returns the URLs of the nodes at which the master key is as safe as at via.
func nodeURLs(s *node.Status, via string) (urls []string) {
	for i := range s.Nodes {
		if at := s.Nodes[i].URL; at != "" && protection(at) >= protection(via) {
			urls = appendMissing(urls, at)
		}
	}
	return urls
}

// protection ranks a URL: TLS is above plain HTTP on loopback, and that above plain HTTP on a network.
func protection(server string) int {
	switch u, err := url.Parse(server); {
	case err == nil && u.Scheme == "https":
		return 2
	case err == nil && whereabouts{Host: u.Hostname()}.loopback():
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
