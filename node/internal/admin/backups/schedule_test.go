package backups

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/backup"
)

// namedCluster has no shards.
type namedCluster struct {
	backup.Source
	name string
}

func (c namedCluster) Catalog() backup.Catalog { return backup.Catalog{Cluster: c.name} }

func (c namedCluster) Copy(context.Context, []backup.Shard) (io.ReadCloser, error) {
	var out bytes.Buffer
	text, _ := json.Marshal(c.Catalog())
	return io.NopCloser(&out), backup.WriteFrame(&out, append([]byte{backup.FrameCatalog}, text...))
}

// hourly runs schedules with an interval of an hour on one location, in virtual time.
type hourly struct {
	t       *testing.T
	place   backup.Place
	cluster string
	clock   clock.Trusted
}

func rightClock() (time.Time, bool) { return time.Now(), true }

func withHourly(t *testing.T, test func(*testing.T, *hourly)) {
	synctest.Test(t, func(t *testing.T) {
		test(t, &hourly{t, backup.Directory{FS: vfs.NewMem(), Path: "/b"}, "tea", rightClock})
	})
}

// run starts a scheduler, lets it make some backups, and expects a total in the location. It returns when the next is due.
func (h *hourly) run(keep, backups, want int) *Scheduler {
	h.t.Helper()
	open := func(ctx context.Context, o backup.Options) (*backup.Archive, error) {
		return backup.Open(ctx, h.place, o)
	}
	s := NewScheduler(Schedule{Open: open, Interval: time.Hour, Keep: keep, Erasures: new(erasureList)}, namedCluster{name: h.cluster}, h.clock, slog.New(slog.DiscardHandler))
	ctx, cancel := context.WithTimeout(h.t.Context(), time.Duration(backups)*time.Hour-time.Hour/2)
	defer cancel()
	_ = s.Run(ctx)
	now, _ := h.clock()
	status := s.Status()
	if age := now.Sub(status.Last); status.Error != "" || age < 0 || age > time.Hour || !s.describe().Backups[0].Time.Equal(status.Last) {
		h.t.Errorf("at %v the status is %+v, with %+v", now, status, s.describe())
	}
	if names, err := h.place.List(ctx, "backups"); len(names) != want {
		h.t.Errorf("want %d backups: %v, %v", want, names, err)
	}
	time.Sleep(time.Hour)
	return s
}

func TestScheduleWithAWrongClock(t *testing.T) {
	withHourly(t, func(_ *testing.T, h *hourly) {
		h.run(2, 3, 2)
		h.clock = func() (time.Time, bool) { return time.Now().AddDate(1, 0, 0), false }
		h.run(2, 3, 5)
		h.clock = rightClock
		h.run(2, 1, 5) // two good ones, and three of next year
		h.run(2, 1, 2)
	})
}

func TestScheduleIgnoresAnotherCluster(t *testing.T) {
	withHourly(t, func(t *testing.T, h *hourly) {
		h.run(2, 2, 2)
		h.cluster = "coffee"
		if listed := h.run(2, 5, 4).describe().Backups; len(listed) != 2 {
			t.Errorf("it lists %v", listed)
		}
	})
}

func TestShorterScheduleWaits(t *testing.T) {
	withHourly(t, func(_ *testing.T, h *hourly) {
		h.run(10, 5, 5)
		h.run(1, 23, 6)
		h.run(1, 26, 1)
	})
}

func TestScheduleSparesACopyInProgress(t *testing.T) {
	withHourly(t, func(t *testing.T, h *hourly) {
		const chunk = "chunks/ab/abc"
		_ = h.place.Put(t.Context(), chunk, nil)
		for _, hours := range []int{11, 14} {
			h.run(1, hours, 1)
			if names, _ := h.place.List(t.Context(), "chunks"); slices.Contains(names, chunk) != (hours == 11) {
				t.Errorf("after %d hours, the chunks are %v", hours, names)
			}
		}
	})
}

func TestScheduleSparesAManualBackupForADay(t *testing.T) {
	withHourly(t, func(t *testing.T, h *hourly) {
		archive, err := backup.Open(t.Context(), h.place, backup.Options{Wall: time.Now, Make: true, Say: t.Logf})
		if err == nil {
			_, err = archive.Create(t.Context(), namedCluster{name: h.cluster})
		}
		if err != nil {
			t.Fatal(err)
		}
		time.Sleep(2 * time.Hour)
		h.run(1, 23, 2)
		h.run(1, 26, 1)
	})
}
