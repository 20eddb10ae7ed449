package edges

import (
	"cmp"
	"encoding/json"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

const (
	// missedReports is the number of report intervals after which a silent edge no longer counts as running.
	missedReports = 3
	// forgetAfter is how long a silent edge stays in the list sent to clients. The edge may be restarting, and already
	// released client versions receive the list only when they sign in.
	forgetAfter = 10 * time.Minute
)

// Report is the load and state that an edge sends to all nodes. Edges do not take part in gossip.
type Report struct {
	Clients   int  `json:"clients"`
	Accepting bool `json:"accepting,omitempty"` // it is neither stopping nor isolated
	Drained   bool `json:"drained,omitempty"`   // it is draining, and has moved the clients that it can
	// Interval is the time until an unchanged report is repeated. Zero means reportInterval.
	Interval time.Duration `json:"interval,omitempty"`
}

func (r Report) interval() time.Duration { return max(r.Interval, reportInterval) }

type received struct {
	Report

	at time.Time
}

// Directory tracks the load of the edges, and chooses edges for clients.
type Directory struct {
	self  wire.NodeID
	table func() *cluster.Table
	link  func(wire.NodeID) mux.Peer

	mu      sync.Mutex
	reports map[wire.NodeID]*received
}

// NewDirectory returns a directory without reports. link returns the state of the link to a node.
func NewDirectory(self wire.NodeID, table func() *cluster.Table, link func(wire.NodeID) mux.Peer) *Directory {
	return &Directory{self: self, table: table, link: link, reports: map[wire.NodeID]*received{}}
}

// Receive handles [route.MethodEdgeLoad].
func (d *Directory) Receive(from wire.NodeID, body []byte) error {
	var r Report
	if err := json.Unmarshal(body, &r); err != nil {
		return wire.Errorf(wire.CodeInvalid, "", "decode an edge's load: %v", err)
	}
	d.record(from, r)
	return nil
}

func (d *Directory) record(from wire.NodeID, r Report) {
	table := d.table()
	d.mu.Lock()
	defer d.mu.Unlock()
	d.reports[from] = &received{r, time.Now()}
	if len(d.reports) > len(table.Edges()) {
		maps.DeleteFunc(d.reports, func(id wire.NodeID, _ *received) bool {
			_, member := table.Edge(id)
			return !member
		})
	}
}

// Running returns an edge's last report, and whether that is current.
func (d *Directory) Running(id wire.NodeID) (Report, bool) {
	r := d.last(id)
	recent := time.Since(r.at)/missedReports < r.interval()
	if id == d.self {
		return r.Report, recent
	}
	link := d.link(id)
	// A report with a long interval could outlast the process that sent it.
	return r.Report, recent && link.Connected && (r.Interval == 0 || !r.at.Before(link.Since))
}

// Accepting reports whether an edge is known to run and to accept clients.
func (d *Directory) Accepting(id wire.NodeID) bool {
	r, running := d.Running(id)
	return running && r.Accepting
}

// last returns an edge's latest report. An edge that has never reported is treated as if it had just stopped reporting.
func (d *Directory) last(id wire.NodeID) received {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.reports[id] == nil {
		d.reports[id] = &received{at: time.Now().Add(-missedReports * reportInterval)}
	}
	return *d.reports[id]
}

// Moving returns how many clients a draining edge has left, and at least 1 until it reports that it is done.
func (d *Directory) Moving(id wire.NodeID) int {
	if r, running := d.Running(id); running && !r.Drained {
		return max(r.Clients, 1)
	}
	return 0
}

// tier ranks an edge for new clients, best first.
type tier int

const (
	nearby tier = iota // accepts clients, and is in the same zone as the client's edge
	remote             // accepts clients, but is not nearby
	silent             // has no current report, perhaps only because this node is partitioned from it
	refusing
)

type candidate struct {
	cluster.Node

	tier    tier
	clients int
}

// candidates returns the edges for a client that is connected to node at, best first. It omits draining edges and those
// silent for longer than forgetAfter. Each candidate serves app or, if app is empty, every app that node at serves.
func (d *Directory) candidates(at wire.NodeID, app wire.AppID) (all []candidate) {
	table := d.table()
	own, onEdge := table.Edge(at)
	for _, e := range table.Edges() {
		r, running := d.Running(e.ID)
		c := candidate{Node: e.Node, tier: remote, clients: r.Clients}
		switch {
		case e.State != cluster.NodeJoined, time.Since(d.last(e.ID).at) > forgetAfter:
			continue
		case app == "" && !e.Scope.Covers(own.Scope), app != "" && !table.EdgeServes(e.ID, app):
			continue
		case !running:
			c.tier = silent
		case !r.Accepting:
			c.tier = refusing
		case onEdge && e.Zone == own.Zone:
			c.tier = nearby
		}
		all = append(all, c)
	}
	rand.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	slices.SortStableFunc(all, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(a.tier, b.tier), cmp.Compare(a.clients, b.clients))
	})
	return all
}

// List returns the edges to advertise to an app's clients on node at, best first. The app may be empty. An empty list
// means that the clients should use the storage nodes. That happens if there is no edge, or if at is a storage node and
// no edge is accepting clients.
func (d *Directory) List(at wire.NodeID, app wire.AppID) (nodes []cluster.Node) {
	all := d.candidates(at, app)
	if len(all) == 0 || all[0].tier >= silent && !d.table().IsEdge(at) && !mutant.On(mutant.DeadEdgesListed) {
		return nil
	}
	for i := range all {
		nodes = append(nodes, all[i].Node)
	}
	return nodes
}

// Other returns the best edge for an app's client that leaves a node, if one is known to accept clients. The app may be empty.
func (d *Directory) Other(at wire.NodeID, app wire.AppID) (cluster.Node, bool) {
	for _, c := range d.candidates(at, app) {
		if c.ID != at && c.tier < silent {
			return c.Node, true
		}
	}
	return cluster.Node{}, false
}

// Assign counts a client that was sent to an edge, so that a burst between two reports is spread too.
func (d *Directory) Assign(id wire.NodeID) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if r := d.reports[id]; r != nil {
		r.Clients++
	}
}
