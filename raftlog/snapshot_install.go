package raftlog

import (
	"context"

	"github.com/cockroachdb/pebble/v2"
)

// Install implements Installer.
func (r *received) Install() error {
	p := r.snapshots
	if err := p.checkNewer(r.stage.meta.Index); err != nil {
		return err
	}
	s := p.stores
	if !s.opts.faults.lazyIngest {
		// Flush first. If rows of the range are still in a memtable, Pebble flushes during the ingest, which blocks the
		// commits of all shards.
		if err := s.Flush(); err != nil {
			return err
		}
	}
	if err := s.runDurable(OpInstall, slowFactor*s.opts.WriteLimit, r.ingest); err != nil {
		return err
	}
	s.counters.installs.Add(1)
	s.opts.Logger.Info("snapshot installed", "shard", p.shard, "index", r.stage.meta.Index, "term", r.stage.meta.Term)
	return p.group.noteInstall(position{r.stage.meta.Index, r.stage.meta.Term})
}

// ingest replaces the shard's rows with the staged tables. It then flushes, so that no part of the change is only in
// memory.
func (r *received) ingest() error {
	p := r.snapshots
	span := pebble.KeyRange{Start: p.bounds.Start, End: p.bounds.End}
	if _, err := p.stores.state.IngestAndExcise(context.Background(), r.stage.files, nil, nil, span); err != nil {
		return err
	}
	r.stage.files = nil // the store owns the files now
	if p.stores.opts.faults.noInstallFlush {
		return nil
	}
	return p.stores.flushState()
}
