package edges

import (
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

// Guard decides which RPCs of edge nodes are served.
type Guard struct {
	Table func() *cluster.Table
	// IsEdge must not rely on the table alone, which may be older than the caller.
	IsEdge func(wire.NodeID) bool
	// ForbidsQuery reports whether only storage nodes may send the queries with a number.
	ForbidsQuery func(number byte) bool
}

// Authorize returns why an RPC is refused, or nil. It does not block.
func (g Guard) Authorize(from wire.NodeID, method uint8, body []byte) error {
	if !g.IsEdge(from) {
		return nil
	}
	var app wire.AppID
	forbidden := !allowed(method) || method == route.MethodQuery && g.ForbidsQuery(route.QueryKind(body))
	if method == route.MethodPropose {
		app, forbidden = route.InspectProposal(body)
	}
	table := g.Table()
	switch _, member := table.Edge(from); {
	case table.EdgeRemoved(from) && mutant.On(mutant.RemovedEdgeServed):
	case table.EdgeRemoved(from):
		return wire.Errorf(wire.CodeGone, "", "edge %s was removed", from)
	case forbidden && !mutant.On(mutant.EdgeMayAdminister):
		return wire.Errorf(wire.CodeForbidden, "", "edge %s may not make this request (method %d)", from, method)
	case !member:
		return wire.Errorf(wire.CodeUnavailable, "", "edge %s is not known here yet", from)
	case method == route.MethodPropose:
		return checkAppOpen(table, app)
	}
	return nil
}

// checkAppOpen refuses commands for an app that is closed or gone. Deletions and restores wait until
// all storage nodes know that it is closed, but not for edges, which may be paused or cut off.
func checkAppOpen(table *cluster.Table, app wire.AppID) error {
	switch _, open := table.App(app); {
	case open, app == "":
		return nil
	case table.Deleting(app):
		return wire.Errorf(wire.CodeForbidden, "", "app %s is being deleted", app)
	default: // the edge's table may be the newer one
		return wire.Errorf(wire.CodeUnavailable, "", "app %s is closed, or not known here yet", app)
	}
}

// allowed lists what it takes to serve clients, besides proposals. A new method is refused until it is added here.
func allowed(method uint8) bool {
	switch method {
	case route.MethodQuery, route.MethodTail, route.MethodSignal, route.MethodFile, route.MethodLost, route.MethodReady,
		route.MethodIsThere, route.MethodConnections, route.MethodLimits, route.MethodClock,
		route.MethodEdgeHello, route.MethodEdgeTable, route.MethodEdgeCerts, route.MethodEdgeLoad:
		return true
	default:
		return false
	}
}

// DisconnectRemoved closes the links of removed edges, and with them the streams that they have open.
func DisconnectRemoved(table *cluster.Table, peers *mux.Mux) {
	for _, p := range peers.Peers() {
		if table.EdgeRemoved(p.Node) {
			peers.Shun(p.Node)
		}
	}
}
