package backup

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/quorate/quorate/cluster"
)

// SettingSchedule is the cluster setting that holds the backup schedule as JSON.
const SettingSchedule = "backup.schedule"

// Admin is the part of a backup that only [Archive.Recover] and its caller restore.
type Admin struct {
	OperatorKeys []cluster.OperatorKey `json:"operator_keys,omitempty"`
	Schedule     string                `json:"schedule,omitempty"` // the value of [SettingSchedule]
}

// CatalogOf returns the part of the meta group's table that a backup saves. The caller adds the shards and the time.
// The catalog has the cluster's format level, not the program's, so the previous version can read backups that were
// made while an upgrade is held.
func CatalogOf(t *cluster.Table) Catalog {
	// Omit the keys of sign-in links, so that a restore cannot revive one after its sign-out.
	keys := slices.DeleteFunc(slices.Clone(t.OperatorKeys()), func(k cluster.OperatorKey) bool { return k.Link })
	c := Catalog{
		Cluster: t.ClusterID(), Level: cluster.ReachedLevel(t), Apps: t.Apps(), Meta: cluster.AppStateOf(t),
		Admin: &Admin{OperatorKeys: keys, Schedule: t.Setting(SettingSchedule)},
	}
	for _, n := range t.Nodes() {
		if store, _ := t.Store(n.ID); store.ID != "" {
			c.Disks = append(c.Disks, fmt.Sprintf("%.6x", sha256.Sum256([]byte(store.ID))))
		}
	}
	return c
}
