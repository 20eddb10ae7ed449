package httpfront

import (
	"context"
	"net"
	"net/http"
	"time"

	"github.com/quorate/quorate/node/internal/adminapi"
	"github.com/quorate/quorate/node/internal/httpjson"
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
		const text = "this node has no socket left for another client"
		rw.Header().Set(adminapi.HeaderDone, "no")
		httpjson.Write(rw, http.StatusServiceUnavailable, map[string]string{"status": text, "error": text})
	})
	return limit
}
