package cluster

import (
	"fmt"
	"slices"
	"sync"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

// SettingEdgesOperator is the cluster setting that says whether edges serve the operator's app.
const SettingEdgesOperator = "edges.operator_app"

// EdgesServe reports whether edges may serve an app. Those with keys then know its keys.
func (t *Table) EdgesServe(app wire.AppID) bool {
	return t.Setting(SettingEdgesOperator) != "off" || string(app) != t.Setting(SettingOperator)
}

// EncodeForEdge returns what an edge with keys may know of a table: nodes, shards, public certificates and the apps that it serves.
// It leaves out the cluster's settings, which hold the gossip key, the ACME account, and everything about joins.
func (t *Table) EncodeForEdge() ([]byte, error) {
	view := t.edgeView()
	view.Domains = t.rec.Domains
	view.Apps = slices.DeleteFunc(slices.Clone(t.rec.Apps), func(a App) bool { return !t.EdgesServe(a.ID) && !mutant.On(mutant.EdgeGetsOperator) })
	view.Version = view.form()
	return encodeRecord(view)
}

// EncodeFor returns what one edge may know. A keyless edge gets no app, and of the domains of others only when their certificates end.
func (t *Table) EncodeFor(id wire.NodeID) ([]byte, error) {
	e, ok := t.Edge(id)
	if !ok {
		return nil, fmt.Errorf("there is no edge %q", id)
	}
	if !t.Keyless(id) {
		return t.EncodeForEdge()
	}
	view, own := t.edgeView(), t.EdgeDomains(&e)
	if keys := t.Setting(SettingEdgesKeys); keys != "" {
		view.Settings = map[string]string{SettingEdgesKeys: keys}
	}
	for _, d := range t.rec.Domains {
		if !slices.Contains(own, d.Name) {
			d = Domain{Name: d.Name, Certificate: DomainCertificate{Ends: d.Certificate.Ends}}
		}
		view.Domains = append(view.Domains, d)
	}
	view.Version = view.form()
	return encodeRecord(view)
}

// edgeView returns what every edge may know. It names each field, so that one that is added later stays out.
func (t *Table) edgeView() *record {
	r := &t.rec
	view := record{
		Index: r.Index, ClusterID: r.ClusterID, FormatLevel: r.FormatLevel, Epoch: r.Epoch,
		Nodes: r.Nodes, Edges: slices.Clone(r.Edges), Shards: r.Shards, Reshape: r.Reshape,
		ACME: ACMEAccount{Challenge: r.ACME.Challenge},
	}
	for i := range view.Edges {
		view.Edges[i].JoinID = ""
	}
	return &view
}

// Mirror is an edge's copy of the table. It is only in memory, and never goes back.
type Mirror struct {
	board      *board
	installing sync.Mutex
}

// NewMirror returns a mirror with an empty table.
func NewMirror() *Mirror { return &Mirror{board: newBoard()} }

// Table returns the newest table that was installed.
func (m *Mirror) Table() *Table { return m.board.table.Load() }

// Changed is as [Meta.Changed].
func (m *Mirror) Changed() <-chan struct{} { return m.board.changed() }

// Install takes what [Table.EncodeFor] returned, unless the mirror has a newer table.
func (m *Mirror) Install(encoded []byte) error {
	r, err := decodeRecord(encoded)
	if err != nil {
		return err
	}
	m.installing.Lock()
	defer m.installing.Unlock()
	if r.Index > m.Table().Index() {
		m.board.put(newTable(r))
	}
	return nil
}
