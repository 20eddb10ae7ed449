package reclaim

import (
	"context"
	"encoding/json"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/backup"
	"github.com/quorate/quorate/node/internal/router/peer"
	"github.com/quorate/quorate/node/route"
)

// stage is how far a backup has come. It only rises, so nodes can merge what they know in any order.
type stage int

const (
	begun      stage = iota // it may be complete: an older command line never says so
	stored                  // it is the newest in its location
	superseded              // a later backup has the log entries after it, or it has failed
)

const (
	// backupsPerStage is how many backups of each stage are remembered. The oldest are forgotten.
	backupsPerStage = 32
	// A backup that has only begun counts as failed once one from abandonAfter later is stored.
	abandonAfter = 24 * time.Hour
)

// Backup says where in the logs a backup was taken. The next backup in its location needs the
// entries from there on, or no time between the two can be restored.
type Backup struct {
	Stage  stage      `json:"stage"`
	Shards []Position `json:"shards,omitempty"`
}

// Backups are recent backups by their time, in Unix nanoseconds.
type Backups map[int64]Backup

func (n *note) merge(news Backups) {
	for id, b := range news {
		known := n.Backups[id]
		if known.Shards == nil {
			known.Shards = b.Shards
		}
		known.Stage = max(known.Stage, b.Stage)
		n.Backups[id] = known
	}
	var newest int64 // of the stored ones with positions
	count := map[stage]int{}
	for _, id := range slices.Backward(slices.Sorted(maps.Keys(n.Backups))) {
		if b := n.Backups[id]; b.Stage == stored {
			// Without positions, an older node served the snapshot, or the caller named a wrong time.
			if b.Shards != nil {
				newest, n.Inherited = max(newest, id), nil
			}
		} else if b.Stage == superseded || time.Duration(newest-id) > abandonAfter {
			n.Backups[id] = Backup{Stage: superseded}
		}
		reached := n.Backups[id].Stage
		if count[reached]++; count[reached] > backupsPerStage {
			delete(n.Backups, id)
		}
	}
}

// neededFrom returns the index from which backups need a log that now begins at first.
// A backup that the log no longer reaches needs nothing.
func (n *note) neededFrom(life cluster.Life, first uint64) uint64 {
	reaches := func(index uint64) bool { return index > 0 && index+1 >= first }
	if reaches(indexIn(n.Inherited, life)) {
		return 0
	}
	from := uint64(math.MaxUint64)
	for _, b := range n.Backups {
		if index := indexIn(b.Shards, life); reaches(index) {
			from = min(from, index)
		}
	}
	return from
}

// BackupBegun makes all nodes keep the log entries after a backup's snapshot.
func (r *Reclaimer) BackupBegun(ctx context.Context, catalog *backup.Catalog) {
	b := Backup{Stage: begun}
	for i := range catalog.Shards {
		b.Shards = append(b.Shards, Position{catalog.Shards[i].Life, catalog.Shards[i].Index})
	}
	r.announce(ctx, Backups{catalog.Time.UnixNano(): b})
}

// BackupStored releases the entries that were kept for the previous backup in its location.
func (r *Reclaimer) BackupStored(ctx context.Context, at, previous time.Time) {
	news := Backups{}
	if !previous.IsZero() {
		news[previous.UnixNano()] = Backup{Stage: superseded}
	}
	news[at.UnixNano()] = Backup{Stage: stored}
	r.announce(ctx, news)
}

// announce does not wait. A node that misses the news asks for it before it truncates a log.
func (r *Reclaimer) announce(ctx context.Context, news Backups) {
	r.Exchange(ctx, news)
	body, _ := json.Marshal(news) // it holds only numbers
	for _, n := range peer.Members(r.opts.Table()) {
		if n.ID != r.opts.Self {
			r.opts.Mux.CallAsync(n.ID, route.MethodKnownBackups, body, func([]byte, error) {})
		}
	}
}

// Exchange records what another node knows of backups, and returns what this one knows.
func (r *Reclaimer) Exchange(ctx context.Context, news Backups) Backups {
	if err := r.note.update(func(n *note) { n.merge(news) }); err != nil {
		r.opts.Logger.WarnContext(ctx, "a backup was not recorded", "error", err)
	}
	return r.note.get().Backups
}
