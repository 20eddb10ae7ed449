package leanrest

import (
	"net/http"
	"slices"
	"strings"
)

// requestedURL returns the scheme, host and port that the client has used, which a proxy may
// hide. advertised are the nodes' URLs for clients, this node's first.
func requestedURL(r *http.Request, advertised []string) string {
	secure := "https://" + r.Host
	if r.TLS != nil || slices.Contains(advertised, secure) {
		return secure
	}
	// This node has no TLS, so an https URL is a proxy's. It has the port that nginx's $host drops.
	for _, proxy := range advertised {
		if strings.HasPrefix(proxy, secure+":") {
			return strings.TrimSuffix(proxy, ":443")
		}
	}
	first, _, _ := strings.Cut(r.Header.Get("X-Forwarded-Proto"), ",") // each proxy of a chain may append
	if strings.EqualFold(strings.TrimSpace(first), "https") || len(advertised) > 0 && strings.HasPrefix(advertised[0], "https:") {
		return secure
	}
	return "http://" + r.Host
}
