package httpfront

import (
	"context"
	"net"
	"net/http"
	"time"

	"github.com/quorate/quorate/transport"
)

const (
	// maxSpareSockets bounds the connections beyond the limit. They come out of the stores' reserve.
	maxSpareSockets = 256
	spareLifetime   = 3 * time.Second
)

type spareKey struct{}

// LimitClients returns the limit for the listeners of a server with at most so many clients. A few
// more connections get one request each, so that a supervisor does not take a full node for a dead
// one: /livez is served, and all else refused. full is called for each connection beyond most.
func LimitClients(server *http.Server, most int, full func()) *transport.SocketLimit {
	limit := transport.NewSocketLimit(most+min(1+most/16, maxSpareSockets), full)
	server.ConnContext = func(ctx context.Context, conn net.Conn) context.Context {
		if limit.Open() <= most {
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
