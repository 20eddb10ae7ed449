package node

import (
	"context"

	"github.com/quorate/quorate/node/internal/activity"
	"github.com/quorate/quorate/node/internal/adminapi"
	"github.com/quorate/quorate/node/internal/backups"
	"github.com/quorate/quorate/node/internal/monitor"
	"github.com/quorate/quorate/node/internal/peer"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/wire"
)

// reportCalls are the RPCs with which the admin API collects activity, usage and backups.
func (n *Node) reportCalls() map[uint8]peer.Method {
	methods := map[uint8]peer.Method{
		route.MethodActivity:    peer.Answer(func(_ context.Context, window string) []adminapi.Sample { return n.activity.Samples(window) }),
		route.MethodAppSessions: peer.Answer(func(_ context.Context, app wire.AppID) int { return n.sessions.CountApp(app) }),
	}
	if !n.cfg.isEdge() {
		methods[route.MethodBackups] = peer.Answer(func(ctx context.Context, r backups.Request) backups.Response { return n.backupJobs.Serve(ctx, r) })
	}
	return methods
}

// runActivity records the node's rates and latencies. A simulated node has no process to measure.
func (n *Node) runActivity() {
	if n.env.Certificates == nil {
		return
	}
	n.parts.run("activity", func(ctx context.Context) error {
		return n.activity.Run(ctx, func() activity.Reading {
			took := n.router.Took()
			cpu, rss := monitor.Resources()
			return activity.Reading{
				At: n.env.Wall(), Commands: took.Commands, Queries: took.Queries, Syncs: n.syncs.Counts(),
				CPU: cpu, RSS: rss, PeerBytes: n.mux.Metrics().Bytes, Sessions: n.sessions.Len(),
			}
		})
	})
}
