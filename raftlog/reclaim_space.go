package raftlog

import (
	"context"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"
)

// minReclaimBytes is how much space deleted entries must use to justify a compaction.
const minReclaimBytes = 16 << 20

// Reclaim compacts the log store to free the disk space of deleted entries. Without Reclaim, the tables with those
// entries remain until enough new tables trigger a compaction. That never happens while a full disk rejects writes. The
// parameter `room` is the available disk space in bytes. The compaction rewrites the live entries, so Reclaim does
// nothing if the live entries need more space than is available. Reclaim must return before Close is called.
func (s *Stores) Reclaim(ctx context.Context, room uint64) error {
	live, deleted, err := s.LogUsage(nil)
	if err != nil {
		return err
	}
	if deleted < minReclaimBytes || live > room {
		return nil
	}
	s.opts.Logger.Info("deleted entries give their room back", "bytes", deleted)
	if err := s.logMonitor.space.compact(ctx, s.log, []byte{0}, []byte{0xff}); err != nil {
		return fmt.Errorf("compact the log store: %w", err)
	}
	return nil
}

// LogUsage estimates the disk space of the live and the deleted entries in the log store. Truncated entries and the
// entries of removed replicas count as deleted. The optional map firstKept maps a shard to an index. That shard's
// entries before the index count as deleted too.
func (s *Stores) LogUsage(firstKept map[uint32]uint64) (live, deleted uint64, _ error) {
	all, err := s.log.EstimateDiskUsage([]byte{0}, []byte{0xff})
	if err != nil {
		return 0, 0, fmt.Errorf("measure the log store: %w", err)
	}
	for _, g := range s.allGroups() {
		first, _ := g.FirstIndex()
		if first == 0 {
			continue
		}
		_, upper := entryBounds(g.shard)
		// Pebble's estimate for a range includes a whole block of each table, even if the range is empty. With many
		// shards, those extra blocks would inflate the live size so much that no entries would appear to be deleted.
		// Subtracting two estimates cancels the extra blocks out.
		start, errStart := s.log.EstimateDiskUsage([]byte{0}, entryKey(g.shard, max(first, firstKept[g.shard])-1))
		end, errEnd := s.log.EstimateDiskUsage([]byte{0}, upper)
		if err := errors.Join(errStart, errEnd); err != nil {
			return 0, 0, fmt.Errorf("measure the entries that are kept: %w", err)
		}
		live += end - min(start, end)
	}
	return live, all - min(all, live), nil
}

// CanFlush reports whether an optional flush is safe. A flush needs free disk space. It also needs compactions to keep
// up, or level 0 would grow until writes stall.
func (s *Stores) CanFlush() bool {
	return s.opts.Room() > 0 && int(s.state.Metrics().Levels[0].Sublevels) < s.stateOpts.L0CompactionThreshold
}

// ReclaimState compacts the state store to free the disk space of deleted rows, if that space is estimated at minBytes
// or more. Pebble measures deletions only shortly after they are flushed, so the newest deletions are not counted until
// a later call. ReclaimState must return before Close is called.
func (s *Stores) ReclaimState(ctx context.Context, minBytes uint64) error {
	m := s.state.Metrics()
	if s.CanFlush() {
		if err := s.Flush(); err != nil {
			return err
		}
	}
	deleted := m.Table.Garbage.PointDeletionsBytesEstimate + m.Table.Garbage.RangeDeletionsBytesEstimate
	if m.Keys.TombstoneCount > 0 { // the estimates omit level 0, which holds all rows of a small store
		deleted += uint64(m.Levels[0].TablesSize)
	}
	if deleted == 0 || deleted < minBytes {
		return nil
	}
	s.opts.Logger.Info("reclaiming the space of deleted rows", "estimated_bytes", deleted)
	levels, err := s.state.SSTables()
	if err != nil {
		return fmt.Errorf("list the tables of the state store: %w", err)
	}
	// Compact in pieces, so that each piece frees its disk space before the next piece is rewritten.
	first := []byte{0}
	for _, last := range pieceEnds(levels[len(levels)-1], s.opts.Room()/4) {
		if err := s.stateMonitor.space.compact(ctx, s.state, first, last); err != nil {
			return fmt.Errorf("compact the state store: %w", err)
		}
		first = last
	}
	return nil
}

// pieceEnds returns ascending keys that cut a level into pieces of about the given size. The last key sorts after every
// row.
func pieceEnds(level []pebble.SSTableInfo, size uint64) (ends [][]byte) {
	var sum uint64
	for i := range level {
		if sum > size {
			ends, sum = append(ends, level[i].Smallest.UserKey), 0
		}
		sum += level[i].Size
	}
	return append(ends, aboveAllKeys())
}

func aboveAllKeys() []byte { return []byte{0xff, 0xff, 0xff, 0xff, 0xff} }
