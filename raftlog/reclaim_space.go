package raftlog

import (
	"context"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"
)

// reclaimWorth is how many bytes deleted entries must take before they are worth
// a compaction.
const reclaimWorth = 16 << 20

// Reclaim gives the room of deleted entries back to the disk. Otherwise their tables
// lie until enough others lie over them, which never happens while a full disk
// refuses all writes. What is kept is written anew for it: if that is more than
// room bytes, nothing is done. It must return before Close is called.
func (s *Stores) Reclaim(ctx context.Context, room uint64) error {
	live, deleted, err := s.LogUsage(nil)
	if err != nil {
		return err
	}
	if deleted < reclaimWorth || live > room {
		return nil
	}
	s.opts.Logger.Info("deleted entries give their room back", "bytes", deleted)
	if err := s.logSide.space.compact(ctx, s.log, []byte{0}, []byte{0xff}); err != nil {
		return fmt.Errorf("compact the log store: %w", err)
	}
	return nil
}

// LogUsage estimates what the logs' entries would take, if those of some shards began at the given
// indexes. The rest counts as deleted, with what was truncated or belonged to replicas that have left.
func (s *Stores) LogUsage(from map[uint32]uint64) (live, deleted uint64, _ error) {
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
		// The estimate of a range has a whole block of each table, even if the range is empty. With many
		// shards, that would hide all deleted entries. In a difference, those blocks cancel out.
		start, errStart := s.log.EstimateDiskUsage([]byte{0}, entryKey(g.shard, max(first, from[g.shard])-1))
		end, errEnd := s.log.EstimateDiskUsage([]byte{0}, upper)
		if err := errors.Join(errStart, errEnd); err != nil {
			return 0, 0, fmt.Errorf("measure the entries that are kept: %w", err)
		}
		live += end - min(start, end)
	}
	return live, all - min(all, live), nil
}

// CanFlush reports whether the stores can afford a flush that is not necessary. It needs room, and
// flushes that no compaction can follow would pile up until the store stalls.
func (s *Stores) CanFlush() bool {
	return s.opts.Room() > 0 && int(s.state.Metrics().Levels[0].Sublevels) < s.stateOpts.L0CompactionThreshold
}

// ReclaimState gives the space of deleted rows back to the disk, if they may take at least worth bytes.
// Pebble measures deletions a moment after their flush, so the newest count only in a later call.
// It must return before Close is called.
func (s *Stores) ReclaimState(ctx context.Context, worth uint64) error {
	m := s.state.Metrics()
	if s.CanFlush() {
		if err := s.Flush(); err != nil {
			return err
		}
	}
	deleted := m.Table.Garbage.PointDeletionsBytesEstimate + m.Table.Garbage.RangeDeletionsBytesEstimate
	if m.Keys.TombstoneCount > 0 { // those estimates leave out the rows in level 0, which is all of a small store
		deleted += uint64(m.Levels[0].TablesSize)
	}
	if deleted == 0 || deleted < worth {
		return nil
	}
	s.opts.Logger.Info("reclaiming the space of deleted rows", "estimated_bytes", deleted)
	levels, err := s.state.SSTables()
	if err != nil {
		return fmt.Errorf("list the tables of the state store: %w", err)
	}
	// In pieces, each of which frees its space before the next one needs any.
	first := []byte{0}
	for _, last := range pieceEnds(levels[len(levels)-1], s.opts.Room()/4) {
		if err := s.stateSide.space.compact(ctx, s.state, first, last); err != nil {
			return fmt.Errorf("compact the state store: %w", err)
		}
		first = last
	}
	return nil
}

// pieceEnds returns ascending keys that cut a level into pieces of about the given size. The last is above all keys.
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
