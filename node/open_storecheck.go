package node

import (
	"context"
	"errors"

	"github.com/quorate/quorate/node/internal/shards/recovery"
	"github.com/quorate/quorate/node/internal/shards/storecheck"
	"github.com/quorate/quorate/raftlog"
)

// newStoreGuards creates the parts that decide whether the node may run with its
// data. They exist before anything opens, because peers and failures can come at any time.
func (n *Node) newStoreGuards() {
	n.wait.OnReport = n.env.Waiting
	n.peers = n.newPeerList()
	n.store = storecheck.NewChecker(storecheck.Options{
		Self: n.cfg.Node, FS: n.env.FS, Dir: n.cfg.Dir, Bootstrap: n.cfg.bootstrap(),
		DiskLost: n.cfg.Start.DiskLost, Found: n.cfg.Start.Found, AcceptLoss: n.cfg.Start.AcceptLoss,
		Peers: n.peers, Meta: n.metaIfOpen.Load, StoredTable: n.storedTable, MakeDir: n.makeDir,
		Fail: n.parts.fail, Wait: &n.wait, Logger: n.env.Logger,
	})
	n.marks = storecheck.NewMarkExchange(n.store)
	n.acceptLoss = storecheck.NewAcceptLoss(n.store)
	n.recovery = recovery.New(recovery.Options{
		Self: n.cfg.Node, FS: n.env.FS, Dir: n.cfg.Dir, Peers: n.peers.Others, Table: n.table, Wait: &n.wait, Logger: n.env.Logger,
	})
}

// loadMarks reads the disk marks before peers can request them.
func (n *Node) loadMarks(context.Context) error {
	err := n.marks.Load()
	if errors.Is(n.recovery.Record(err), ErrDamaged) {
		return nil // quarantineDamage handles it
	}
	return err
}

func (n *Node) quarantineDamage(ctx context.Context) error {
	outcome, err := n.recovery.Quarantine(ctx, n.mux.Visit)
	switch outcome {
	case recovery.Withdrawn:
		return n.marks.Load() // the damaged file may have been the one with the marks
	case recovery.Quarantined:
		n.store.DeclareDiskLost()
	case recovery.Untouched:
	}
	return err
}

// verifyChecksums verifies the files' checksums, and arranges to write new ones at shutdown. Because of its position in
// the startup order, they are written after the stores close and before the node's port is released.
func (n *Node) verifyChecksums(context.Context) error {
	if err := n.recovery.VerifyChecksums(); err != nil {
		return err
	}
	n.parts.push("checksums of files", func() error {
		if n.meta != nil && (n.stores.Err() == nil || errors.Is(n.stores.Err(), raftlog.ErrClosed)) {
			n.recovery.WriteChecksums()
		}
		return nil
	})
	return nil
}

func (n *Node) admitStore(ctx context.Context) error { return n.store.Admit(ctx, n.parts.failed) }

// compareMeta checks this node's copy of the meta group against the status of all nodes.
func (n *Node) compareMeta(nodes []ProcessStatus) error {
	var digests []recovery.MetaDigest
	for i := range nodes {
		if o := &nodes[i]; o.ID != n.cfg.Node && o.Meta != nil {
			digests = append(digests, recovery.MetaDigest{Index: o.Meta.Index, Digest: o.Meta.Digest})
		}
	}
	return n.recovery.CompareMeta(n.meta, digests)
}
