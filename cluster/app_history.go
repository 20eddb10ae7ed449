package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

// AppState holds the settings and the closed apps from a [Table]. The effect of a command about an app or a setting
// depends on this state, as well as on the apps themselves. Each backup saves an AppState, so that the next backup's
// list of [AppChange] values can be replayed on top of the saved state.
type AppState struct {
	Index    uint64            `json:"index"` // the table's index
	Settings map[string]string `json:"settings,omitempty"`
	Closed   []ClosedApp       `json:"closed,omitempty"`
}

// AppChange is a command about an app or a setting. It comes from the log of the meta group, the Raft group for the
// cluster's metadata.
type AppChange struct {
	Index   uint64          `json:"index"`
	Time    time.Time       `json:"time"` // by the leader's clock
	Command json.RawMessage `json:"command"`
}

// AppStateOf returns a table's state, without the cluster's own secrets.
func AppStateOf(t *Table) *AppState {
	settings := maps.Clone(t.rec.Settings)
	maps.DeleteFunc(settings, func(key, _ string) bool { return !isSavedSetting(key) })
	return &AppState{Index: t.Index(), Settings: settings, Closed: t.rec.Closed}
}

// Policy returns the settings that an operator has set.
func (s *AppState) Policy() map[string]string {
	settings := maps.Clone(s.Settings)
	maps.DeleteFunc(settings, func(key, _ string) bool { return !isPolicySetting(key) })
	return settings
}

// isPolicySetting reports whether key is a setting that operators can change: see [Policy]. It excludes
// [SettingUpgradeHold], which a restored cluster must not inherit.
func isPolicySetting(key string) bool {
	return key != SettingUpgradeHold && CheckPolicy(key, "") == nil
}

func isSavedSetting(key string) bool {
	return key == SettingOperator || strings.HasPrefix(key, restorePrefix) || isPolicySetting(key)
}

func isAppChange(c Command) bool {
	switch c := c.(type) {
	case PutApp, SetAppSettings, RenewAppKey, WithdrawAppKey, appCommand:
		return true
	case PutSetting:
		return isSavedSetting(c.Key)
	default:
		return false
	}
}

// AppChanges returns the changes in the applied log entries whose indexes are in the range (after, upto]. The result
// named complete is false if this node's log no longer has all those entries, or if the changes exceed maxBytes.
func (m *Meta) AppChanges(after, upto uint64, maxBytes int) (changes []AppChange, complete bool, _ error) {
	const overhead = 100 // the JSON around a command
	for i := after; i < upto; i++ {
		var l raft.Log
		var c Command
		err := m.log.GetLog(i+1, &l)
		if err == nil && l.Type == raft.LogCommand {
			c, err = decodeCommand(l.Data)
		}
		switch {
		case errors.Is(err, raft.ErrLogNotFound):
			return nil, false, nil
		case err != nil:
			return nil, false, fmt.Errorf("read entry %d of the meta group's log: %w", i+1, err)
		case !isAppChange(c):
			continue
		}
		if maxBytes -= len(l.Data) + overhead; maxBytes < 0 {
			return nil, false, nil
		}
		changes = append(changes, AppChange{Index: l.Index, Time: l.AppendedAt.UTC(), Command: l.Data})
	}
	return changes, after <= upto, nil
}

// Replay applies changes to the state and its apps, and calls visit after each change. The table passed to visit
// contains only apps and settings.
func (s *AppState) Replay(apps []App, changes []AppChange, visit func(time.Time, *Table)) error {
	t := newTable(&record{Index: s.Index, ClusterID: "replay", Apps: apps, Settings: s.Settings, Closed: s.Closed})
	for _, change := range changes {
		c, err := decodeCommand(change.Command)
		if err != nil {
			return fmt.Errorf("replay entry %d of the meta group: %w", change.Index, err)
		}
		if !isAppChange(c) {
			return fmt.Errorf("replay entry %d of the meta group: %s is not about an app", change.Index, c.kind())
		}
		t, _ = t.apply(change.Index, c) // a command refused here was also refused originally
		visit(change.Time, t)
	}
	return nil
}
