package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/operatorkey"
	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/node/backup"
	"github.com/quorate/quorate/wire"
)

// noSchedule is the value of --schedule-to that leaves the backup's schedule out.
const noSchedule = "off"

// restoreCluster runs "backup restore --new-cluster", which is "up --restore" for a cluster that already runs.
//
// A container has no file that could hold the progress, or a profile with the restored keys. So the cluster's list of
// apps tells where an interrupted run stopped, and the keys that the operator holds stay valid.
func (c *backupRestoreCmd) restoreCluster(ctx context.Context, e *env, archive *backup.Archive, to backup.Target, p profile) error {
	if operatorkey.Is(p.MasterKey) {
		return misused("--new-cluster needs the master key of the new cluster's operator app, not an operator key")
	}
	m, err := chooseWholeBackup(ctx, archive, c.Cluster, c.Backup, "--backup")
	if err != nil {
		return err
	}
	schedule, err := scheduleIn(m)
	if err != nil {
		return err
	}
	loaded, err := isLoaded(ctx, p, m)
	if err != nil {
		return err
	}
	r := backup.Restored{Backup: m.ID}
	if loaded {
		e.say("Finishing the interrupted restore of backup %s.", m.ID)
	} else if r, err = loadBackup(ctx, e, archive, to, m); err != nil {
		return err
	}
	r.Apps = nil
	for i := range m.Apps {
		if r.Apps = append(r.Apps, m.Apps[i].ID); m.Apps[i].ID == wire.AppID(p.App) {
			keepKeys(e, &m.Apps[i], p)
		}
	}
	if err := archive.FinishRecovery(ctx, to, m, wire.AppID(p.App)); err != nil {
		return err
	}
	if old, ok := m.OperatorApp(); ok && old.ID != wire.AppID(p.App) {
		e.say("App %s stays the operator app. The old one, %s, is restored as an ordinary app.", p.App, old.ID)
	}
	return errors.Join(c.printRestored(e, r), c.restoreSchedule(ctx, e, p, schedule))
}

// isLoaded reports whether an earlier run has loaded all data, and was interrupted while it opened the apps. It refuses
// a cluster that is not new.
func isLoaded(ctx context.Context, p profile, m *backup.Manifest) (bool, error) {
	var all struct {
		Apps []node.AppInfo `json:"apps"`
	}
	if err := p.requestWithRetry(ctx, nodeRequest{method: http.MethodGet, path: "/v1/apps"}, &all); err != nil {
		return false, fmt.Errorf("list the cluster's apps: %w", err)
	}
	opened, waiting := 0, len(m.Apps)
	for _, app := range all.Apps {
		inBackup := slices.ContainsFunc(m.Apps, func(a cluster.App) bool { return a.ID == app.ID })
		if inBackup && app.State == "" {
			waiting--
		}
		switch {
		case app.ID == wire.AppID(p.App):
		case !inBackup:
			return false, fmt.Errorf("the cluster is not new: it has app %s. Without --new-cluster, the backup's apps are added to it", app.ID)
		case app.State == "":
			opened++
		}
	}
	if opened > 0 && waiting == 0 {
		return false, errors.New(`the cluster has the backup's apps already, and nothing is overwritten. If an earlier run was interrupted at its end, check "quorate backup schedule"`)
	}
	return opened > 0, nil
}

// keepKeys makes the profile's keys the current ones of the app that is about to be restored. The backup's keys stay
// valid too, as after a rotation.
func keepKeys(e *env, app *cluster.App, p profile) {
	keep := func(secret string, master bool, current *cluster.Secret, since *int64) {
		if secret == "" || slices.ContainsFunc(app.Keys(), func(k cluster.AppKey) bool { return string(k.Secret) == secret }) {
			return
		}
		older := []cluster.AppKey{{Secret: *current, Master: master, Since: *since}}
		count := 2 // of this kind, with the new one
		for _, k := range app.OlderKeys {
			if k.Master == master {
				if count++; count > cluster.MaxAppKeys {
					e.say("Key %s of app %s is not restored, because an app has at most %d of a kind.", k.Secret.ID(), app.ID, cluster.MaxAppKeys)
					continue
				}
			}
			older = append(older, k)
		}
		app.OlderKeys, *current, *since = older, cluster.Secret(secret), clock.System().UnixMilli()
	}
	keep(p.Key, false, &app.Key, &app.KeySince)
	keep(p.MasterKey, true, &app.MasterKey, &app.MasterKeySince)
	e.say(`The keys of app %s that you use now stay valid, and so do those in the backup. "quorate app key list" shows them.`, app.ID)
}

// restoreSchedule gives the cluster the backup's schedule, unless it has one.
func (c *backupRestoreCmd) restoreSchedule(ctx context.Context, e *env, p profile, restored *node.BackupSchedule) error {
	var now node.Backups
	if err := p.requestWithRetry(ctx, nodeRequest{method: http.MethodGet, path: "/v1/cluster/backups"}, &now); err != nil {
		return fmt.Errorf("the data is restored, but not the backup schedule: %w", err)
	}
	if now.Schedule != nil {
		e.say("The cluster keeps its own backup schedule, to %s.", oneLine(now.Schedule.To))
		return nil
	}
	if c.ScheduleTo == noSchedule || c.ScheduleTo == "" && restored == nil {
		e.say(`The cluster has no backup schedule: see "quorate backup schedule --help".`)
		return nil
	}
	s := adaptSchedule(e, restored, c.ScheduleTo, c.PassphraseFile)
	if err := p.requestWithRetry(ctx, nodeRequest{method: http.MethodPut, path: schedulePath, body: s}, &now); err != nil {
		command := fmt.Sprintf("quorate backup schedule %s --every %s --keep %d", quoted(s.To), s.Every, s.Keep)
		if s.PassphraseFile != "" {
			command += " --passphrase-file " + quoted(s.PassphraseFile)
		}
		return fmt.Errorf("the data is restored, but not the backup schedule: %s.\nCorrect that, and run: %s", userMessage(err), command)
	}
	e.say("The cluster is backed up to %s every %s, and keeps %d backups. They are %s.", oneLine(s.To), s.Every, s.Keep, encryptionOf(cmp.Or(now.Schedule, s)))
	return nil
}

// warnOfReplacedKey tells the operator if a restore without --new-cluster has replaced the master key that they use.
func warnOfReplacedKey(ctx context.Context, e *env, p profile) {
	err := p.admin(ctx, http.MethodGet, "/v1/app", new(node.AppInfo))
	if refused, ok := errors.AsType[*refusedError](err); ok && refused.wrongKey {
		e.say("warning: the backup has replaced the keys of app %s, so yours no longer work. Put the old cluster's keys into your profile, "+
			"or into the Helm chart's Secret or Compose's .env. A restore with --new-cluster keeps yours.", p.App)
	}
}
