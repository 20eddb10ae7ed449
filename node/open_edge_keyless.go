package node

import (
	"context"
	"net/http"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/internal/admin"
	"github.com/quorate/quorate/node/internal/listeners/edges"
	"github.com/quorate/quorate/node/internal/listeners/httpfront"
	"github.com/quorate/quorate/node/internal/requests/serverapi"
	"github.com/quorate/quorate/node/lean/leanmessage"
	"github.com/quorate/quorate/node/lean/leanrest"
)

// keySwitchInterval is how often an edge repeats what is left to do after edges.keys has changed.
const keySwitchInterval = time.Second

// keyless reports whether this node is an edge without keys.
func (n *Node) keyless() bool { return n.table().Keyless(n.cfg.Node) }

// tunneling reports whether new clients are passed on to a storage node.
func (n *Node) tunneling() bool { return n.tunnels != nil && (n.keyless() || !n.hasFiles.Load()) }

// refreshApps fails on a keyless edge. Otherwise a sign-in that the switch has overtaken would find no
// app, and its client would give up rather than connect again.
func (n *Node) refreshApps(ctx context.Context) error {
	if err := n.tables.Refresh(ctx); err != nil || !n.keyless() {
		return err
	}
	return edges.ErrKeyless
}

// followKeySetting moves an edge between running sessions itself and tunneling them. Connections that
// are tunneled stay so when the edge gets keys again.
func (n *Node) followKeySetting(ctx context.Context) error {
	for ctx.Err() == nil {
		switch {
		case n.keyless():
			// This is repeated, because a sign-in may have been under way.
			n.sessions.CloseAll(edges.ErrKeyless)
			n.lean.CloseAll(edges.ErrKeyless.Text)
			n.edge.CloseIdle()
			_ = clock.Sleep(ctx, keySwitchInterval) // the loop checks ctx
		case n.hasFiles.Load():
			n.runEdgeFiles(ctx)
		default:
			secrets, err := n.follower.Secrets(ctx)
			if err == nil {
				err = n.openEdgeFiles(secrets)
			}
			if err != nil && ctx.Err() == nil {
				n.env.Logger.Warn("the edge has keys again, but tunnels its clients until it has the file stores", "error", err)
			}
			if !n.hasFiles.Load() {
				_ = clock.Sleep(ctx, keySwitchInterval) // the loop checks ctx
			}
		}
	}
	return nil
}

// runEdgeFiles runs the background jobs of an edge's file stores for as long as it has keys.
func (n *Node) runEdgeFiles(ctx context.Context) {
	var jobs sync.WaitGroup
	defer jobs.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if n.files.Bucket != nil {
		jobs.Go(func() { _ = n.files.Bucket.Watch(ctx) }) // both end only with ctx
	}
	jobs.Go(func() { _ = n.files.Steward.Pay(ctx) })
	for {
		changed := n.tables.Changed()
		if n.keyless() {
			n.env.Logger.Info("the edge no longer has keys, and tunnels its clients to the storage nodes")
			return
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

// serveLean serves a LeanMessage client that is connected to this node.
func (n *Node) serveLean(conn leanmessage.Conn) {
	if n.tunneling() {
		n.tunnels.ServeLean(conn)
		return
	}
	n.lean.Serve(conn)
}

// tunnelRequests returns the HTTP handler of an edge. While it is tunneling, local keeps only the routes
// in own that belong to no app. Paths without a route may be files under an app's domain.
func (n *Node) tunnelRequests(local http.Handler, own *http.ServeMux, appRoutes []admin.Route) http.Handler {
	tunneled := map[string]bool{"": true}
	for i := range appRoutes {
		tunneled[appRoutes[i].Pattern] = true
	}
	remote := n.tunnels.Handler(func(rw http.ResponseWriter, r *http.Request, err error) {
		if httpfront.Preflight(rw, r) {
			return
		}
		if !httpfront.IsNative(r.URL.Path) {
			leanrest.WriteError(rw, r, err)
			return
		}
		rw.Header().Set("Access-Control-Allow-Origin", "*") // for links to files
		serverapi.WriteError(rw, err)
	})
	return http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		if n.tunneling() && !httpfront.WrongMethod(own, r) {
			if _, pattern := own.Handler(r); tunneled[pattern] || leanrest.Serves(r.URL.Path) {
				remote.ServeHTTP(rw, r)
				return
			}
		}
		local.ServeHTTP(rw, r)
	})
}
