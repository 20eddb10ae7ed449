package raftlog

import (
	"errors"
	"fmt"
)

// Ledger returns the node's inventory of the replicas in these stores, or nil if none was written yet.
func (s *Stores) Ledger() ([]byte, error) { return s.get([]byte{ledgerTag}) }

// SetLedger replaces the inventory. The parameter `ended` lists shards that this node no longer hosts, whose replicas
// must already be closed. The same synced write deletes their Raft logs, terms and votes.
func (s *Stores) SetLedger(ledger []byte, ended ...uint32) error {
	b := s.log.NewBatch()
	defer func() { _ = b.Close() }()
	err := b.Set([]byte{ledgerTag}, ledger, nil)
	for _, shard := range ended {
		lower, upper := entryBounds(shard)
		err = errors.Join(err, b.DeleteRange(lower, upper, nil), b.DeleteRange(stableKey(shard, nil), stableKey(shard+1, nil), nil))
	}
	if err != nil {
		return s.failure.fail(fmt.Errorf("write the ledger: %w", err))
	}
	s.mu.Lock()
	for _, shard := range ended {
		if p := s.mu.snapshots[shard]; p != nil {
			p.removed.Store(true)
		}
		delete(s.mu.groups, shard)
		delete(s.mu.snapshots, shard)
	}
	s.mu.Unlock()
	return s.commit(OpStable, b)
}

// Reach raises the stored current term to at least term. Raft does not accept a snapshot whose term is above the
// current one.
func (g *Group) Reach(term uint64) error {
	key := []byte("CurrentTerm")
	if current, err := g.GetUint64(key); err != nil || current >= term {
		return err
	}
	return g.SetUint64(key, term)
}
