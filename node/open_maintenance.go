package node

import (
	"context"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/internal/router/propose"
	"github.com/quorate/quorate/node/internal/shards/rebalance"
	"github.com/quorate/quorate/node/internal/shards/scrub"
)

// runRebalancing starts divergence detection, leader balancing, Raft reconfiguration and the planner.
func (n *Node) runRebalancing() {
	logger := n.env.Logger
	fitness := rebalance.Fitness{Disk: n.disk, Latency: n.local.Latency, Skewed: n.clock.Skewed}
	n.leaders = rebalance.NewLeaders(n.meta, n.shards, fitness, n.status.Neighbours, logger)
	n.sealer = rebalance.NewSealer(n.meta, n.shards, n.mux.Call, logger)
	n.planner = rebalance.NewPlanner(n.meta, n.sealer, n.status.Nodes, n.serving.Load, logger)
	n.parts.run("divergence detection", scrub.NewDivergenceDetector(n.shards, n.status.Witnesses, n.compareMeta).Run)
	n.parts.run("leader balancing", n.leaders.Run)
	n.parts.run("raft reconfiguration", rebalance.NewReconfigurer(n.meta, n.shards, n.status.Nodes, n.status.Neighbours, logger).Run)
	n.parts.run("planner", n.planner.Run)
	n.links.OnUnreachable(n.planner.Wake) // the planner polls rarely in a large, healthy cluster
}

// runScrubs starts the scrub schedule.
func (n *Node) runScrubs() {
	n.scrubServer = scrub.NewServer(n.shards, n.stores, scrub.Recovery{
		CanSpare: func(ctx context.Context) bool { return n.status.Cluster(ctx).Healthy && len(n.peers.Others()) >= 2 },
		Stop: func(damage error) {
			n.requests.Go(func(context.Context) {
				_ = clock.Sleep(n.requests.Context(), propose.RetryDelay) // allows time to send the response
				n.parts.fail(damage)
			})
		},
		Explain: n.recovery.Explain,
	})
	n.scrubber = scrub.NewScrubber(n.scrubServer, n.meta, n.router, n.mux, n.env.Logger)
	n.parts.run("scrubs", func(ctx context.Context) error { return n.scrubber.RunSchedule(ctx, n.env.Wall, n.startTime()) })
}
