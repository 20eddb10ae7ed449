package node

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/listeners/acme"
	"github.com/quorate/quorate/node/internal/listeners/httpfront"
	"github.com/quorate/quorate/node/internal/router/propose"
	"github.com/quorate/quorate/transport"
)

// Limits of the listener for http-01 challenges, whose sockets come out of the stores' reserve.
const (
	maxChallengeSockets = 128
	challengeTimeout    = 5 * time.Second
)

// serveACME connects the client ports to the public certificates, and opens listen.http.
func (n *Node) serveACME(ctx context.Context) error {
	if n.env.public == nil {
		return nil
	}
	n.env.public.Table = n.table
	if n.cfg.Listen.HTTP == "" {
		return nil
	}
	l, err := new(net.ListenConfig).Listen(ctx, "tcp", n.cfg.Listen.HTTP)
	if err != nil {
		return fmt.Errorf("listen for ACME challenges (listen.http): %w", taken(err))
	}
	server := &http.Server{
		Handler: n.env.public, ErrorLog: httpfront.ErrorLog(n.env.Logger),
		ReadTimeout: challengeTimeout, WriteTimeout: challengeTimeout, MaxHeaderBytes: 8 << 10,
	}
	server.SetKeepAlivesEnabled(false)
	n.parts.run("listener for ACME challenges", func(ctx context.Context) error {
		defer context.AfterFunc(ctx, func() { _ = server.Close() })()
		if err := server.Serve(transport.LimitSockets(l, maxChallengeSockets, func() {})); ctx.Err() == nil {
			return err
		}
		return nil
	})
	return nil
}

func (n *Node) newRenewer() *acme.Renewer {
	return &acme.Renewer{
		Table: n.table, IsLeader: n.meta.IsLeader, Wall: n.env.Wall, Skewed: n.clock.Skewed, Logger: n.env.Logger,
		Propose: func(ctx context.Context, c cluster.Command) error { return propose.Meta(ctx, n.meta, c) },
		Latest: func(ctx context.Context, name string) (*cluster.Domain, error) {
			err := n.meta.Refresh(ctx)
			return n.table().Domain(name), err
		},
	}
}
