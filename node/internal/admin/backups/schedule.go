package backups

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/backup"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
)

// Schedule says where and how often backups are made.
type Schedule struct {
	// Destination is the archive's name in log messages. Open opens the archive, which is the location that holds the
	// backups.
	Destination string
	Open        func(context.Context, backup.Options) (*backup.Archive, error)
	Interval    time.Duration
	// Keep is the number of backups that pruning leaves.
	Keep int
	// Encrypted says whether Open uses a passphrase.
	Encrypted bool
	// Erasures are copied to the archive as they happen.
	Erasures Erasures
}

// Cluster is the cluster that a scheduler backs up.
type Cluster interface {
	backup.Source
	// Catalog identifies this cluster's backups in a location that several clusters share.
	Catalog() backup.Catalog
}

// Scheduler makes backups at intervals. The time of the next backup is computed from the cluster's newest backup in the
// archive, whichever node made that backup. So several nodes can share an archive without duplicating each other's
// backups.
type Scheduler struct {
	schedule Schedule
	source   Cluster
	clock    clock.Trusted
	logger   *slog.Logger

	started time.Time
	cache   backup.Cache
	orphans map[string]time.Time // when each chunk of data was first found to belong to no backup

	status    atomic.Pointer[adminapi.BackupStatus]
	listed    atomic.Pointer[[]adminapi.BackupInfo] // the newest backups in the archive, as of the last attempt
	running   atomic.Bool
	requested chan struct{} // signals a request for an immediate backup

	recording    chan struct{} // holds a token while erasures are being copied; guards recorded
	recorded     string        // the version of the erasures that the archive has
	erasureError atomic.Pointer[string]
}

// NewScheduler returns a scheduler that backs up source.
func NewScheduler(schedule Schedule, source Cluster, trusted clock.Trusted, logger *slog.Logger) *Scheduler {
	return &Scheduler{schedule: schedule, source: source, clock: trusted, logger: logger, started: time.Now(), requested: make(chan struct{}, 1), recording: make(chan struct{}, 1)}
}

// wall returns the cluster's time, even while that time is in doubt, for example after the clocks have jumped. Backups
// must not be delayed until the time is confirmed.
func (s *Scheduler) wall() time.Time {
	now, _ := s.clock()
	return now
}

// Status returns the outcome of the last attempt, or nil before the first. Erasures that could not be copied count
// as a failure.
func (s *Scheduler) Status() *adminapi.BackupStatus {
	status := s.status.Load()
	if failure := s.erasureError.Load(); failure != nil && status != nil && status.Error == "" {
		return &adminapi.BackupStatus{Last: status.Last, Error: *failure}
	}
	return status
}

// Run makes backups until ctx is done. It retries a failed backup after about a minute, or after the schedule's
// interval if the interval is shorter than a minute.
func (s *Scheduler) Run(ctx context.Context) error {
	var watching sync.WaitGroup
	defer watching.Wait()
	watching.Go(func() { s.watchErasures(ctx) })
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

// backUpIfDue makes a backup and prunes old ones. It does nothing if the newest backup is younger than minAge, or if
// another backup is being written. It updates status.Last.
func (s *Scheduler) backUpIfDue(ctx context.Context, minAge time.Duration, status *adminapi.BackupStatus) error {
	archive, err := s.open(ctx)
	if err != nil {
		return err
	}
	defer s.list(ctx, archive)
	inventory, err := archive.Inventory(ctx)
	if err != nil {
		return err
	}
	status.Last = s.lastBackup(inventory)
	if s.wall().Sub(status.Last).Abs() < minAge || archive.Writes(ctx) {
		return nil
	}
	s.running.Store(true)
	defer s.running.Store(false)
	m, err := archive.Create(ctx, s.source)
	if err != nil {
		return err
	}
	status.Last = backup.TimeOf(m.ID)
	s.logger.Info("backup created", "id", m.ID, "bytes", m.Bytes, "added", m.Added)
	return s.prune(ctx, archive, m.ID)
}

// lastBackup returns the time of the cluster's last backup that is not dated in the future, or zero.
func (s *Scheduler) lastBackup(inventory *backup.Inventory) time.Time {
	for _, m := range slices.Backward(inventory.Of(new(s.source.Catalog())).Backups) {
		if !backup.InFuture(m.ID, s.wall()) {
			return backup.TimeOf(m.ID)
		}
	}
	return time.Time{}
}

func (s *Scheduler) open(ctx context.Context) (*backup.Archive, error) {
	return s.schedule.Open(ctx, s.options())
}

func (s *Scheduler) options() backup.Options {
	return backup.Options{Wall: s.wall, Make: true, KeepFor: s.schedule.span(), Cache: &s.cache, Say: func(format string, args ...any) {
		s.logger.Info("backup progress", "text", fmt.Sprintf(format, args...))
	}}
}

// startNow requests a backup, even if none is due.
func (s *Scheduler) startNow() {
	select {
	case s.requested <- struct{}{}:
	default:
	}
}

// maxListed is the maximum number of backups in a job's status.
const maxListed = 100

// list caches the cluster's newest backups for the job's status. Unreadable and future-dated backups come last.
func (s *Scheduler) list(ctx context.Context, archive *backup.Archive) {
	inventory, err := archive.Inventory(ctx)
	if err != nil {
		return // keep the previous list
	}
	var all, suspect []adminapi.BackupInfo
	for _, m := range slices.Backward(inventory.Of(new(s.source.Catalog())).Backups) {
		info := adminapi.BackupInfo{ID: m.ID, Time: backup.TimeOf(m.ID), Bytes: m.Bytes, Added: m.Added}
		if len(m.Missing) > 0 {
			info.Error = fmt.Sprint("it lacks shards ", m.MissingIDs())
		}
		if backup.InFuture(m.ID, s.wall()) {
			info.Error = "it is dated in the future"
			suspect = append(suspect, info)
		} else {
			all = append(all, info)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(inventory.Unreadable)) {
		suspect = append(suspect, adminapi.BackupInfo{ID: id, Time: backup.TimeOf(id), Error: inventory.Unreadable[id].Error()})
	}
	all = append(all, suspect...)
	s.listed.Store(new(all[:min(len(all), maxListed)]))
}

func (s *Scheduler) describe() adminapi.BackupJob {
	job := adminapi.BackupJob{To: s.schedule.Destination, EverySeconds: int64(s.schedule.Interval.Seconds()), Keep: s.schedule.Keep, Running: s.running.Load(), Encrypted: new(s.schedule.Encrypted)}
	if status := s.Status(); status != nil {
		job.Error = status.Error
	}
	if listed := s.listed.Load(); listed != nil {
		job.Backups = *listed
	}
	return job
}
