package raftlog

import (
	"context"
	"fmt"
)

const (
	// The state store is compacted in pieces, each a range of keys. maxPieceBytes limits how much of the bottom level
	// one piece covers. It also bounds the delay of a shutdown, which waits for the current piece.
	maxPieceBytes = 256 << 20
	// A piece is skipped if no more than 1/minDeletedDivisor of it is deleted data.
	minDeletedDivisor = 100
)

// CompactState rewrites the parts of the state store that hold deleted rows. Unlike [Stores.ReclaimState], it is
// throttled by [Stores.Pacer]. It must return before Close is called.
func (s *Stores) CompactState(ctx context.Context) error {
	levels, err := s.state.SSTables()
	if err != nil {
		return fmt.Errorf("list the tables of the state store: %w", err)
	}
	first := []byte{0}
	for _, last := range pieceEnds(levels[len(levels)-1], min(maxPieceBytes, s.opts.Room()/4)) {
		usage, err := s.usageOf(ctx, first, last)
		if err == nil && usage.Deleted > usage.Disk/minDeletedDivisor {
			err = s.stateMonitor.space.compactPaced(ctx, s.state, first, last)
		}
		if err != nil {
			return fmt.Errorf("compact the state store: %w", err)
		}
		first = last
	}
	return nil
}

// CompactLog rewrites the log store without its deleted entries. Unlike [Stores.Reclaim], it is throttled by
// [Stores.Pacer]. It must return before Close is called.
func (s *Stores) CompactLog(ctx context.Context) error {
	live, _, err := s.LogUsage(nil)
	if err != nil {
		return err
	}
	if live > s.opts.Room() {
		return ErrNoRoom
	}
	if err := s.logMonitor.space.compactPaced(ctx, s.log, []byte{0}, aboveAllKeys()); err != nil {
		return fmt.Errorf("compact the log store: %w", err)
	}
	return nil
}

// IsNew reports whether Open has created the stores.
func (s *Stores) IsNew() bool { return s.created }

// ReclaimNote returns what SetReclaimNote has stored, or nil.
func (s *Stores) ReclaimNote() ([]byte, error) { return s.get([]byte{reclaimTag}) }

// SetReclaimNote durably stores the node's progress in reclaiming space.
func (s *Stores) SetReclaimNote(note []byte) error {
	b := s.log.NewBatch()
	defer func() { _ = b.Close() }()
	if err := b.Set([]byte{reclaimTag}, note, nil); err != nil {
		return err
	}
	return s.commit(OpStable, b)
}
