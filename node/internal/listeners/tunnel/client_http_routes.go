package tunnel

import (
	"net/http"

	"github.com/quorate/quorate/node/internal/listeners/httpfront"
	"github.com/quorate/quorate/node/internal/requests/serverapi"
	"github.com/quorate/quorate/node/lean/leanrest"
)

// EdgeHandler returns the HTTP handler of an edge. While tunneling is true, it tunnels LeanCloud's REST API, the
// patterns of own that are in appPatterns, and paths without a route, which may be files under an app's domain.
// Everything else goes to local.
func (c *Client) EdgeHandler(local http.Handler, own *http.ServeMux, appPatterns []string, tunneling func() bool) http.Handler {
	tunneled := map[string]bool{"": true}
	for _, pattern := range appPatterns {
		tunneled[pattern] = true
	}
	remote := c.Handler(writeError)
	return http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		if tunneling() && !httpfront.WrongMethod(own, r) {
			if _, pattern := own.Handler(r); tunneled[pattern] || leanrest.Serves(r.URL.Path) {
				remote.ServeHTTP(rw, r)
				return
			}
		}
		local.ServeHTTP(rw, r)
	})
}

// writeError answers a request that could not be tunneled, in the format of the API that it was for.
func writeError(rw http.ResponseWriter, r *http.Request, err error) {
	if httpfront.Preflight(rw, r) {
		return
	}
	if !httpfront.IsNative(r.URL.Path) {
		leanrest.WriteError(rw, r, err)
		return
	}
	rw.Header().Set("Access-Control-Allow-Origin", "*") // for links to files
	serverapi.WriteError(rw, err)
}
