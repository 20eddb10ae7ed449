package backups

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/backup"
	"github.com/quorate/quorate/node/internal/adminapi"
)

// Schedule says where and how often backups are made.
type Schedule struct {
	// Destination names the archive in logs, and Open opens it.
	Destination string
	Open        func(context.Context, backup.Options) (*backup.Archive, error)
	Interval    time.Duration
	// Keep is the number of backups that pruning leaves.
	Keep int
}

// Scheduler makes backups at intervals. The newest backup in the archive determines when the next
// is due, so several nodes may share an archive.
type Scheduler struct {
	schedule Schedule
	source   backup.Source
	wall     clock.Wall
	logger   *slog.Logger

	status    atomic.Pointer[adminapi.BackupStatus]
	listed    atomic.Pointer[[]adminapi.BackupInfo]
	running   atomic.Bool
	requested chan struct{} // holds a request for a backup that is not due
}

// NewScheduler returns a scheduler that backs up source.
func NewScheduler(schedule Schedule, source backup.Source, wall clock.Wall, logger *slog.Logger) *Scheduler {
	return &Scheduler{schedule: schedule, source: source, wall: wall, logger: logger, requested: make(chan struct{}, 1)}
}

// Status returns the outcome of the last attempt, or nil before the first.
func (s *Scheduler) Status() *adminapi.BackupStatus { return s.status.Load() }

// Run makes backups until ctx is done. It retries a failed one after about a minute, or after the
// interval if that is shorter.
func (s *Scheduler) Run(ctx context.Context) error {
	interval := s.schedule.Interval
	retry := min(interval, time.Minute)
	var status adminapi.BackupStatus
	for wait := retry / 10; ; {
		minAge := interval
		select {
		case <-ctx.Done():
			return nil
		case <-s.requested:
			minAge = 0
		case <-time.After(wait + rand.N(retry/10)):
		}
		status.Error = ""
		if err := s.backUpIfDue(ctx, minAge, &status); err != nil && ctx.Err() == nil {
			s.logger.Error("backup failed", "to", s.schedule.Destination, "error", err)
			status.Error = err.Error()
		}
		s.status.Store(new(status))
		wait = max(retry, min(interval, status.Last.Add(interval).Sub(s.wall())))
	}
}

// backUpIfDue makes a backup and prunes old ones, unless the newest is recent or another is being
// written. It updates status.Last.
func (s *Scheduler) backUpIfDue(ctx context.Context, minAge time.Duration, status *adminapi.BackupStatus) error {
	archive, err := s.open(ctx)
	if err != nil {
		return err
	}
	defer s.list(ctx, archive)
	ids, err := archive.IDs(ctx)
	if len(ids) > 0 {
		status.Last = backup.TimeOf(ids[len(ids)-1])
	}
	if err != nil || s.wall().Sub(status.Last) < minAge || archive.Writes(ctx) {
		return err
	}
	s.running.Store(true)
	defer s.running.Store(false)
	m, err := archive.Create(ctx, s.source)
	if err != nil {
		return err
	}
	status.Last = backup.TimeOf(m.ID)
	s.logger.Info("backup created", "id", m.ID, "bytes", m.Bytes, "added", m.Added)
	if _, err := archive.Prune(ctx, s.schedule.Keep); !errors.Is(err, backup.ErrBusy) {
		return err
	}
	return nil
}

func (s *Scheduler) open(ctx context.Context) (*backup.Archive, error) {
	return s.schedule.Open(ctx, backup.Options{Wall: s.wall, Make: true, Say: func(format string, args ...any) {
		s.logger.Info("backup progress", "text", fmt.Sprintf(format, args...))
	}})
}

// startNow requests a backup, even if none is due.
func (s *Scheduler) startNow() {
	select {
	case s.requested <- struct{}{}:
	default:
	}
}

// maxListed is how many backups a scheduler describes.
const maxListed = 100

// list records the newest backups. Manifests are large, so it reads each only once.
func (s *Scheduler) list(ctx context.Context, archive *backup.Archive) {
	ids, err := archive.IDs(ctx)
	if err != nil {
		return // the last list stays
	}
	known := s.describe().Backups
	var all []adminapi.BackupInfo
	for _, id := range slices.Backward(ids[max(0, len(ids)-maxListed):]) {
		if ctx.Err() != nil {
			return
		}
		if i := slices.IndexFunc(known, func(b adminapi.BackupInfo) bool { return b.ID == id && b.Error == "" }); i >= 0 {
			all = append(all, known[i])
		} else {
			all = append(all, describeBackup(ctx, archive, id))
		}
	}
	s.listed.Store(&all)
}

func describeBackup(ctx context.Context, archive *backup.Archive, id string) adminapi.BackupInfo {
	info := adminapi.BackupInfo{ID: id, Time: backup.TimeOf(id)}
	m, err := archive.Manifest(ctx, id)
	if err != nil {
		info.Error = err.Error()
		return info
	}
	info.Bytes, info.Added = m.Bytes, m.Added
	if len(m.Missing) > 0 {
		info.Error = fmt.Sprint("it lacks shards ", m.MissingIDs())
	}
	return info
}

func (s *Scheduler) describe() adminapi.BackupJob {
	job := adminapi.BackupJob{To: s.schedule.Destination, EverySeconds: int64(s.schedule.Interval.Seconds()), Keep: s.schedule.Keep, Running: s.running.Load()}
	if status := s.Status(); status != nil {
		job.Error = status.Error
	}
	if listed := s.listed.Load(); listed != nil {
		job.Backups = *listed
	}
	return job
}
