package backups

import (
	"context"
	"errors"
	"math"
	"time"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/node/backup"
)

// Both delays are measured on the monotonic clock, and start again with the scheduler.
const (
	// shortenDelay is how long a schedule spares the backups of an earlier one that kept them longer,
	// and those made by hand or by a release that did not record its schedule.
	// A mistyped interval or count can be corrected meanwhile.
	shortenDelay = 24 * time.Hour
	// orphanDelay is how long a chunk without a manifest stays. It may be part of a copy in progress.
	orphanDelay = 12 * time.Hour
)

// minSparedAge is the age from which [shortenDelay] applies. A younger backup adds little history to the one that replaces it.
const minSparedAge = time.Hour

// span returns how long the schedule keeps a backup.
func (s Schedule) span() time.Duration {
	return s.Interval * min(time.Duration(s.Keep), math.MaxInt64/s.Interval)
}

// prune deletes this cluster's old backups, after it has made the one with an id.
func (s *Scheduler) prune(ctx context.Context, archive *backup.Archive, id string) error {
	now, ok := s.clock()
	if !ok && !mutant.On(mutant.PruneByDoubtfulClock) {
		s.logger.Warn("old backups not pruned, because the time is in doubt", "to", s.schedule.Destination)
		return nil
	}
	inventory, err := archive.Inventory(ctx)
	if err != nil {
		return err
	}
	own := inventory.Containing(id)
	if len(own.Backups) == 0 {
		return errors.Join(errors.New("the location does not return the backup that was just written"), inventory.Unreadable[id])
	}
	_, err = archive.PruneCluster(ctx, backup.Retention{Cluster: own.Name, Keep: max(s.schedule.Keep, 1), Now: now, Spare: s.spares, Orphans: s.oldOrphans})
	if errors.Is(err, backup.ErrBusy) {
		return nil
	}
	return err
}

func (s *Scheduler) spares(m *backup.Manifest) bool {
	shortened := (m.KeepFor == 0 || m.KeepFor > s.schedule.span()) && time.Since(s.started) < shortenDelay
	return shortened && s.wall().Sub(backup.TimeOf(m.ID)) >= minSparedAge && !mutant.On(mutant.ShortScheduleAtOnce)
}

// oldOrphans returns those of the chunks that every prune for [orphanDelay] has found without a manifest.
func (s *Scheduler) oldOrphans(names []string) (old []string) {
	before := s.orphans
	s.orphans = make(map[string]time.Time, len(names))
	for _, name := range names {
		since, seen := before[name]
		if !seen {
			since = time.Now()
		}
		if s.orphans[name] = since; time.Since(since) >= orphanDelay || mutant.On(mutant.OrphanChunksAtOnce) {
			old = append(old, name)
		}
	}
	return old
}
