package sessions

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire/pb"
)

// lateMoveDelay is when a session that starts on an isolated node is asked to move. The next node may
// be isolated too, so it must not be at once.
const lateMoveDelay = 2 * time.Second

// Goaway asks all native clients to reconnect to another node, spread over the time given.
func (m *Manager) Goaway(within time.Duration) { m.registry.goaway(within) }

// CloseIfIsolated closes all native sessions if the node is isolated. A client behind a load
// balancer has no other address to move to, and dials again only when its connection ends.
func (m *Manager) CloseIfIsolated() {
	if err := m.opts.Isolated(); err != nil {
		for _, s := range m.registry.native() {
			s.Close(transport.CloseGoingAway, err)
		}
	}
}

// Stopping records that the node is shutting down. Sessions that end from now on are not
// reported lost, and new clients are sent to other nodes first.
func (m *Manager) Stopping() { m.stopping.Store(true) }

// nodes lists the nodes that clients can connect to.
func (m *Manager) nodes() (nodes []*pb.NodeInfo) {
	for _, n := range m.opts.Table().Nodes() {
		if n.State == cluster.NodeJoined && n.Addresses.HTTP != "" {
			nodes = append(nodes, &pb.NodeInfo{Name: string(n.ID), Http: m.opts.BaseURL(n.Addresses.HTTP), Quic: n.Addresses.QUIC})
		}
	}
	return nodes
}

// ClientURLs implements [door.Host]. This node comes first unless it is stopping or isolated. The
// others are shuffled, with those that gossip misses last, or first if this node is isolated from them.
func (m *Manager) ClientURLs() []string {
	up := m.alive()
	var own, urls, away []string
	nodes := m.nodes()
	rand.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] })
	for _, n := range nodes {
		switch {
		case n.GetName() == string(m.opts.Self):
			own = append(own, n.GetHttp())
		case up == nil || up[n.GetName()]:
			urls = append(urls, n.GetHttp())
		default:
			away = append(away, n.GetHttp())
		}
	}
	if m.opts.Isolated() != nil {
		return slices.Concat(away, urls, own)
	}
	urls = append(urls, away...)
	if m.stopping.Load() {
		return append(urls, own...)
	}
	return append(own, urls...)
}

// alive returns the nodes that gossip sees, or nil if there is no gossip.
func (m *Manager) alive() map[string]bool {
	gossip := m.opts.Gossip()
	if gossip == nil {
		return nil
	}
	up := map[string]bool{}
	for _, p := range gossip.Members() {
		up[string(p.Node)] = true
	}
	return up
}
