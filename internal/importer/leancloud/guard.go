package leancloud

import (
	"net/http"
	"net/url"

	"github.com/quorate/quorate/outbound"
)

// newGuard keeps this machine's neighbours out of the directory: users of an app write
// the URLs of its files. The operator has named the servers, and a proxy is where he says.
func newGuard(servers ...string) *outbound.Dialer {
	for _, scheme := range []string{"http", "https"} {
		r := &http.Request{URL: &url.URL{Scheme: scheme, Host: "files.example.org"}}
		if proxy, err := http.ProxyFromEnvironment(r); err == nil && proxy != nil {
			servers = append(servers, proxy.String())
		}
	}
	return outbound.New(servers...)
}
