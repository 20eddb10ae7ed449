package raftlog

import (
	"errors"
	"fmt"
)

// Ledger returns what the node has noted of the replicas in these stores; nil: nothing yet.
func (s *Stores) Ledger() ([]byte, error) { return s.get([]byte{ledgerTag}) }

// SetLedger replaces that. In the same synced write it deletes the logs, terms and votes of
// some shards, whose replicas must be closed.
func (s *Stores) SetLedger(ledger []byte, ended ...uint32) error {
	b := s.log.NewBatch()
	defer func() { _ = b.Close() }()
	err := b.Set([]byte{ledgerTag}, ledger, nil)
	for _, shard := range ended {
		lower, upper := entryBounds(shard)
		err = errors.Join(err, b.DeleteRange(lower, upper, nil), b.DeleteRange(stableKey(shard, nil), stableKey(shard+1, nil), nil))
	}
	if err != nil {
		return s.fate.fail(fmt.Errorf("write the ledger: %w", err))
	}
	s.mu.Lock()
	for _, shard := range ended {
		if p := s.mu.snapshots[shard]; p != nil {
			p.ended.Store(true)
		}
		delete(s.mu.groups, shard)
		delete(s.mu.snapshots, shard)
	}
	s.mu.Unlock()
	return s.commit(OpStable, b)
}

// Reach has the server be in a term at least: raft wants no snapshot of a later term than its own.
func (g *Group) Reach(term uint64) error {
	key := []byte("CurrentTerm")
	if now, err := g.GetUint64(key); err != nil || now >= term {
		return err
	}
	return g.SetUint64(key, term)
}
