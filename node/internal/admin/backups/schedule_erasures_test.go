package backups

import (
	"context"
	"errors"
	"log/slog"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/erased"
	"github.com/quorate/quorate/node/backup"
)

// erasureList is a journal in memory.
type erasureList struct {
	mu      sync.Mutex
	records []erased.Record
}

func (l *erasureList) add(user string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.records = append(l.records, erased.Record{Subject: erased.SubjectOf("app", user, false), Time: time.Now()})
}

func (l *erasureList) Version() string {
	all, _ := l.All(context.Background())
	return strings.TrimPrefix(strconv.Itoa(len(all)), "0")
}

func (l *erasureList) All(context.Context) ([]erased.Record, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.records, nil
}

func TestErasuresAreCopiedBetweenBackups(t *testing.T) {
	withHourly(t, func(t *testing.T, h *hourly) {
		var down atomic.Bool
		list := new(erasureList)
		s := NewScheduler(Schedule{Interval: time.Hour, Keep: 2, Erasures: list, Open: func(ctx context.Context, o backup.Options) (*backup.Archive, error) {
			if down.Load() {
				return nil, errors.New("unreachable")
			}
			return backup.Open(ctx, h.place, o)
		}}, namedCluster{name: h.cluster}, h.clock, slog.New(slog.DiscardHandler))
		go func() { _ = s.Run(t.Context()) }()
		after := func(wait time.Duration, records int, failing bool) {
			t.Helper()
			time.Sleep(wait)
			if names, _ := h.place.List(t.Context(), "erasures"); len(names) != records || (s.Status().Error != "") != failing {
				t.Fatalf("the location has %v, and the status is %+v", names, s.Status())
			}
		}
		after(time.Minute, 0, false)
		list.add("ann")
		after(erasurePoll+time.Second, 1, false)
		down.Store(true)
		list.add("ben")
		after(5*time.Minute, 1, true)
		down.Store(false)
		after(erasureRetry+erasurePoll+time.Second, 2, false)
	})
}
