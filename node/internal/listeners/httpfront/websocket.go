package httpfront

import (
	"net/http"

	"github.com/quorate/quorate/node/lean/leanmessage"
	"github.com/quorate/quorate/transport"
)

// SplitWebSockets sends each WebSocket upgrade to the handler of its protocol, which
// the subprotocol or else the path selects. All other requests go to plain.
func SplitWebSockets(native, lean, plain http.Handler) http.Handler {
	return http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		switch {
		case wantsLeanSocket(r):
			lean.ServeHTTP(rw, r)
		case r.Header.Get("Upgrade") != "" && (r.URL.Path == "/" || r.URL.Path == "/ws"):
			native.ServeHTTP(rw, r)
		default:
			plain.ServeHTTP(rw, r)
		}
	})
}

func wantsLeanSocket(r *http.Request) bool {
	return transport.WantsLean(r) || r.URL.Path == leanmessage.Path
}

// RefuseWhile answers 503 while cause returns an error. LeanMessage SDKs try their next server only
// if the upgrade itself fails. A nil cause refuses nothing.
func RefuseWhile(cause func() error, next http.Handler) http.Handler {
	if cause == nil {
		return next
	}
	return http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		if err := cause(); err != nil {
			http.Error(rw, err.Error(), http.StatusServiceUnavailable)
			return
		}
		next.ServeHTTP(rw, r)
	})
}
