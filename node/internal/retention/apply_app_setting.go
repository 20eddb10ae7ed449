package retention

import (
	"cmp"
	"context"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/door"
	"github.com/quorate/quorate/node/internal/replicas"
	"github.com/quorate/quorate/node/internal/tasks"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// RunMessageRetention gives conversations the retention of their app, until ctx is done. A changed
// setting is applied at the next poll. A new conversation gets it well before any of its messages
// expires.
func (j *Jobs) RunMessageRetention(ctx context.Context) error {
	type scan struct {
		app wire.AppID
		target
		shard cluster.Life
	}
	lastScan := map[scan]time.Time{}
	for clock.Sleep(ctx, pollInterval) == nil {
		previous := lastScan
		lastScan = map[scan]time.Time{} // forgets old settings and shards
		for _, app := range j.table().Apps() {
			if app.Settings[door.SettingRetention] == "" || !cluster.KnowsLife(j.table()) {
				continue
			}
			want := targetOf(app.Settings, j.trusted)
			for _, r := range j.replicas.All() {
				s := scan{app.ID, want, r.Life}
				if lastScan[s] = previous[s]; want.keep < 0 || !r.Leads() || time.Since(lastScan[s]) < min(maxScanInterval, cmp.Or(want.keep/10, maxScanInterval)) {
					continue
				}
				if j.setRetention(ctx, r, app.ID, want) == nil { // else the next poll retries
					lastScan[s] = time.Now()
				}
			}
		}
	}
	return nil
}

// target is the retention that an app's conversations should have now. A negative one changes nothing.
type target struct {
	keep         time.Duration
	onlyLengthen bool
}

func targetOf(settings map[string]string, trusted clock.Trusted) target {
	now, ok := trusted()
	keep := inForce(settings, door.SettingRetention, now)
	// Without a previous setting, the new one is longer for some conversations, and those must not wait.
	if keep < 0 || !ok && settings[door.SettingRetention+door.PendingSuffix] != "" {
		return target{keep: limitOf(settings, door.SettingRetention), onlyLengthen: true}
	}
	return target{keep: keep}
}

// setRetention sets an app's retention on those of its conversations in a shard that should have
// it and do not.
func (j *Jobs) setRetention(ctx context.Context, r *replicas.Replica, app wire.AppID, want target) error {
	millis, find := want.keep.Milliseconds(), r.State.RetainOtherwise
	if want.onlyLengthen {
		find = r.State.RetainShorter
	}
	for after := wire.ConversationID(""); ; {
		ids, err := find(app, after, millis, replicas.TimersPerSweep)
		if err != nil || len(ids) == 0 {
			return err
		}
		if err := tasks.All(ids, func(_ int, id wire.ConversationID) error {
			_, err := j.shards.Change(ctx, kernel.Header{App: app}, &state.Retain{Conversation: id, Millis: millis})
			return err
		}); err != nil {
			return err
		}
		after = ids[len(ids)-1]
	}
}
