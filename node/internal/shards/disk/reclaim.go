package disk

import (
	"context"
	"errors"
	"time"
)

const (
	// reclaimInterval is how often a node with a full disk tries to free space.
	reclaimInterval = 5 * time.Second
	// slowReclaimInterval is the same for a disk that is only filling, and for truncating Raft logs.
	slowReclaimInterval = 20 * time.Second
)

// Reclaimer frees the space of deleted data.
type Reclaimer interface {
	// Reclaim does so for Raft log entries, and may use room bytes meanwhile.
	Reclaim(ctx context.Context, room uint64) error
	// ReclaimState does so for rows, if that frees at least worth bytes.
	ReclaimState(ctx context.Context, worth uint64) error
	// CanFlush reports whether the stores can afford a flush that is not necessary.
	CanFlush() bool
}

// RunReclaim frees space whenever the disk is filling or full, until ctx is done. The stores free it
// by themselves only in the course of further writes. truncate deletes the Raft log entries that no replica needs.
func (g *Guard) RunReclaim(ctx context.Context, stores Reclaimer, truncate func(context.Context) error) error {
	ticks := time.NewTicker(reclaimInterval)
	defer ticks.Stop()
	var reclaimed, truncated time.Time
	for {
		select {
		case <-ticks.C:
		case <-ctx.Done():
			return nil
		}
		var err error
		worth := g.Space().Margin()
		if g.Full() {
			worth /= 16
			if time.Since(truncated) >= slowReclaimInterval && stores.CanFlush() {
				err, truncated = truncate(ctx), time.Now()
			}
		} else if !g.Space().Filling() || time.Since(reclaimed) < slowReclaimInterval {
			continue
		}
		err = errors.Join(err, stores.Reclaim(ctx, g.Free()/2), stores.ReclaimState(ctx, worth))
		if reclaimed = time.Now(); err != nil && ctx.Err() == nil {
			g.opts.Logger.Warn("the space of deleted data was not reclaimed", "error", err)
		}
	}
}
