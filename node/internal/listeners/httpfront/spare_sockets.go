package httpfront

import (
	"context"
	"net"
	"net/http"
	"time"

	"github.com/quorate/quorate/transport"
)

const (
	// maxSpareSockets caps the connections accepted beyond the client limit. They use file descriptors that are
	// reserved for the stores.
	maxSpareSockets = 256
	spareLifetime   = 3 * time.Second
)

type spareKey struct{}

// LimitClients limits a server to maxClients connections, and returns the limit for its listeners. A few spare
// connections get one request each, so that a supervisor does not mistake a full node for a dead one. On those, /livez
// is served and everything else is refused. full is called for each connection beyond maxClients.
func LimitClients(server *http.Server, maxClients int, full func()) *transport.SocketLimit {
	limit := transport.NewSocketLimit(maxClients+min(1+maxClients/16, maxSpareSockets), full)
	server.ConnContext = func(ctx context.Context, conn net.Conn) context.Context {
		if limit.Open() <= maxClients {
			return ctx
		}
		full()
		time.AfterFunc(spareLifetime, func() { _ = conn.Close() })
		return context.WithValue(ctx, spareKey{}, true)
	}
	next := server.Handler
	server.Handler = http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		spare := r.Context().Value(spareKey{}) != nil
		if spare {
			rw.Header().Set("Connection", "close")
		}
		if !spare || r.URL.Path == "/livez" && r.Header.Get("Upgrade") == "" {
			next.ServeHTTP(rw, r)
			return
		}
		NotServing(rw, r, "this node has no socket left for another client")
	})
	return limit
}
