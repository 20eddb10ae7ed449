package node

import (
	"cmp"
	"context"
	"time"

	"github.com/quorate/quorate/node/backup"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/internal/admin/backups"
)

// The types of the admin API for scheduled backups.
type (
	// BackupSchedule specifies where and how often the cluster makes backups.
	BackupSchedule = adminapi.BackupSchedule
	// Backups is the state of a cluster's scheduled backups.
	Backups = adminapi.Backups
	// BackupJob is the status of one backup schedule on one node.
	BackupJob = adminapi.BackupJob
)

// runBackups starts two backup schedules: the one in the node's configuration, and the cluster-wide one.
func (n *Node) runBackups() {
	n.backupJobs = &backups.Jobs{Self: n.cfg.Node, Meta: n.meta, New: n.clusterScheduler}
	if b := n.cfg.Backup; b.To != "" {
		schedule := backups.Schedule{Destination: b.To, Open: b.Open, Interval: b.every(), Keep: cmp.Or(b.Keep, 7), Encrypted: b.PassphraseFile != "", Erasures: n.erasures}
		n.backupJobs.Configured = backups.NewScheduler(schedule, n.backupSource, n.clock.Trusted, n.env.Logger)
		n.parts.run("backups", n.backupJobs.Configured.Run)
	}
	n.parts.run("backup schedule", n.backupJobs.Run)
}

// clusterScheduler returns the scheduler for the cluster-wide schedule s, which was set through the admin API.
func (n *Node) clusterScheduler(s *BackupSchedule) *backups.Scheduler {
	every, _ := time.ParseDuration(s.Every) // the admin API has validated it
	b := Backup{To: s.To, Every: every, PassphraseFile: s.PassphraseFile}
	open := func(ctx context.Context, opts backup.Options) (*backup.Archive, error) {
		if err := backups.CheckPaths(b.To, b.PassphraseFile, n.cfg.Dir); err != nil {
			return nil, err
		}
		return b.Open(ctx, opts)
	}
	schedule := backups.Schedule{Destination: b.To, Open: open, Interval: b.every(), Keep: s.Keep, Encrypted: b.PassphraseFile != "", Erasures: n.erasures}
	return backups.NewScheduler(schedule, n.backupSource, n.clock.Trusted, n.env.Logger)
}
