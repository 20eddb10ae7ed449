package main

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestTrial(t *testing.T) {
	const lacking = "1 messages lack their delivery, acknowledgement or read mark"
	deliver := func(w *workload, m *message, after time.Duration) {
		time.Sleep(after)
		m.acked.record()
		if w.messageOf(m.body()).arrive(m.to) {
			time.Sleep(3 * time.Millisecond)
			m.marked.record()
		}
	}
	for name, c := range map[string]struct {
		first  func(*workload, *message) // the fate of the warm-up's first message
		failed string
		stuck  bool
	}{
		"delivered":    {func(w *workload, m *message) { deliver(w, m, 0) }, "", false},
		"late":         {func(w *workload, m *message) { deliver(w, m, 20*time.Second) }, lacking, false},
		"only echoed":  {func(_ *workload, m *message) { m.acked.record(); m.arrive(m.from); m.marked.record() }, lacking, true},
		"refused":      {func(w *workload, m *message) { w.fail(errors.New("refused")); m.failed.Store(true) }, "refused", false},
		"disconnected": {func(w *workload, m *message) { deliver(w, m, 0); w.userLost.Store(true) }, "", true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorkload(20)
				firstID := len(w.firstMessages())
				send := func(_ context.Context, m *message) {
					if m.id == firstID {
						c.first(w, m)
					} else {
						deliver(w, m, 7*time.Millisecond)
					}
				}
				var got []any
				emit := func(v any) error { got = append(got, v); return nil }
				if err := (trial{100, time.Second, 2 * time.Second}).run(t.Context(), w, send, emit); err != nil {
					t.Fatal(err)
				}
				want := []any{"start", "end", result{Rate: 100, Delivered: 100, P50: 7, P99: 7, MarkP99: 3, Failed: c.failed, Stuck: c.stuck}}
				if diff := cmp.Diff(want, got); diff != "" {
					t.Error(diff)
				}
			})
		})
	}
}

func TestEveryUserHasTenChats(t *testing.T) {
	w := newWorkload(11)
	peers := map[int][]int{}
	for _, m := range w.firstMessages() {
		peers[m.from], peers[m.to] = append(peers[m.from], m.to), append(peers[m.to], m.from)
	}
	for user := range w.users {
		got, want := slices.Sorted(slices.Values(peers[user])), slices.Sorted(slices.Values(w.peersOf(user)))
		if !slices.Equal(got, want) || len(slices.Compact(want)) != 10 {
			t.Errorf("user %d chats with %v, and watches %v", user, got, want)
		}
	}
}
