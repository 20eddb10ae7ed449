package edges

import (
	"context"
	"log/slog"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/node/internal/router/peer"
)

const (
	// Clients are moved in batches, one every moveInterval. A move takes about moveTime, at no less
	// than 4 and no more than 1,000 clients a second.
	moveInterval = 250 * time.Millisecond
	moveTime     = 20 * time.Second
	maxBatch     = 250
	// drainGrace is how long a drain waits for clients after the last one was asked to move.
	drainGrace = 10 * time.Second

	// An edge moves clients away once its load has been above its zone's mean for surplusFor. The surplus must be at
	// least a fifth of the mean, and at least minSurplus clients.
	minSurplus = 50
	surplusFor = 30 * time.Second
	// futileBackoff is the pause after a move that did not help, because the clients know only this edge.
	futileBackoff = time.Hour
)

// BalancerOptions are the dependencies of a [Balancer].
type BalancerOptions struct {
	Directory *Directory
	Peers     peer.Caller
	// Clients counts the connections of both protocols.
	Clients   func() int
	Accepting func() bool
	// Shed asks up to n more clients to move. With force, it also disconnects clients that ignored an earlier request.
	Shed   func(n int, force bool)
	Logger *slog.Logger
}

// Balancer reports an edge's load, and moves clients away while the edge drains or has more than its share.
type Balancer struct {
	opts     BalancerOptions
	reporter reporter

	drainBatch int // 0 unless the edge is draining
	drainLeft  int // how many of the clients present at the start of the drain have not been asked yet
	drainEnd   time.Time

	left, batch int       // surplus clients still to move, and how many to move at a time
	goal        int       // the last move failed if more clients than this remain; 0 if there is no move to check
	due         time.Time // when to move clients if the surplus persists
}

// NewBalancer returns a balancer, and enters this edge in its own directory.
func NewBalancer(opts BalancerOptions) *Balancer {
	opts.Directory.record(opts.Directory.self, Report{Accepting: true})
	return &Balancer{opts: opts, reporter: reporter{directory: opts.Directory, peers: opts.Peers}, due: time.Now().Add(surplusFor)}
}

// Run reports and moves clients until ctx is done.
func (b *Balancer) Run(ctx context.Context) error {
	d := b.opts.Directory
	for ; ctx.Err() == nil; _ = clock.Sleep(ctx, moveInterval) {
		r := Report{Clients: b.opts.Clients(), Accepting: b.opts.Accepting()}
		if own, _ := d.table().Edge(d.self); own.State == cluster.NodeDraining {
			r.Drained = b.drain(r.Clients)
		} else {
			b.drainBatch = 0
			b.balance(r.Clients)
		}
		b.Report(r)
	}
	return nil
}

// Report sends a report to the nodes that need it. It is safe to call concurrently with Run, and does not block.
func (b *Balancer) Report(r Report) { b.reporter.report(r) }

func batchFor(clients int) int { return min(clients/int(moveTime/moveInterval)+1, maxBatch) }

// drain moves one batch, and reports whether the drain is over.
func (b *Balancer) drain(clients int) bool {
	if b.drainBatch == 0 {
		b.drainBatch, b.drainLeft, b.left, b.goal = batchFor(clients), clients, 0, 0
		b.drainEnd = time.Now().Add(time.Duration(clients/b.drainBatch)*moveInterval + drainGrace)
		b.opts.Logger.Info("the edge is draining", "clients", clients)
	}
	// If there is no other edge, ask only as many clients as there were at the start. Clients that connect later have
	// nowhere else to go.
	if _, elsewhere := b.opts.Directory.Other(b.opts.Directory.self, ""); (elsewhere || b.drainLeft > 0) && !mutant.On(mutant.DrainKeepsClients) {
		b.opts.Shed(b.drainBatch, elsewhere)
		b.drainLeft = max(0, b.drainLeft-b.drainBatch)
	}
	return clients == 0 || time.Now().After(b.drainEnd)
}

func (b *Balancer) balance(clients int) {
	mean := b.zoneMean(clients)
	switch now, surplus := time.Now(), clients-mean; {
	case b.left > 0 && surplus > 0:
		b.opts.Shed(min(b.batch, b.left), false)
		b.left, b.due = b.left-b.batch, now.Add(surplusFor)
	case surplus < max(minSurplus, mean/5):
		b.left, b.goal, b.due = 0, 0, now.Add(surplusFor)
	case now.Before(b.due):
	case b.goal > 0 && clients > b.goal:
		b.goal, b.due = 0, now.Add(futileBackoff)
		b.opts.Logger.Warn("clients do not move to the other edges: check that they can reach their addresses", "clients", clients, "mean", mean)
	default:
		b.left, b.batch, b.goal = surplus, batchFor(surplus), clients-surplus/4
		b.opts.Logger.Info("the edge moves clients to edges with fewer", "clients", clients, "mean", mean)
	}
}

// zoneMean returns the mean load of this edge and those of its zone that accept clients.
func (b *Balancer) zoneMean(own int) int {
	sum, edges := own, 1
	for _, c := range b.opts.Directory.candidates(b.opts.Directory.self, "") {
		if c.tier == nearby && c.ID != b.opts.Directory.self {
			sum, edges = sum+c.clients, edges+1
		}
	}
	return sum / edges
}
