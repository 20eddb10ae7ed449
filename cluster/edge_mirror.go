package cluster

import (
	"slices"
	"sync"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

// SettingEdgesOperator is the cluster setting that says whether edges serve the operator's app.
const SettingEdgesOperator = "edges.operator_app"

// EdgesServe reports whether edges know an app and its keys.
func (t *Table) EdgesServe(app wire.AppID) bool {
	return t.Setting(SettingEdgesOperator) != "off" || string(app) != t.Setting(SettingOperator)
}

// EncodeForEdge returns what an edge may know of a table: nodes, shards, public certificates and the apps that it serves.
// It leaves out the cluster's settings, which hold the gossip key, the ACME account, and everything about joins.
func (t *Table) EncodeForEdge() ([]byte, error) {
	r := &t.rec
	view := record{
		Index: r.Index, ClusterID: r.ClusterID, FormatLevel: r.FormatLevel, Epoch: r.Epoch,
		Nodes: r.Nodes, Edges: slices.Clone(r.Edges), Shards: r.Shards, Reshape: r.Reshape,
		ACME: ACMEAccount{Challenge: r.ACME.Challenge}, Domains: r.Domains,
		Apps: slices.DeleteFunc(slices.Clone(r.Apps), func(a App) bool { return !t.EdgesServe(a.ID) && !mutant.On(mutant.EdgeGetsOperator) }),
	}
	for i := range view.Edges {
		view.Edges[i].JoinID = ""
	}
	view.Version = view.form()
	return encodeRecord(&view)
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

// Install takes what [Table.EncodeForEdge] returned, unless the mirror has a newer table.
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
