package client

import (
	"testing"
	"time"
)

func TestCongestionWindow(t *testing.T) {
	var g congestion
	now := time.Unix(1e9, 0)
	expect := func(when string, want int) {
		t.Helper()
		got := 0
		for got < 1000 && g.allows(got, now) {
			got++
		}
		if got != want {
			t.Errorf("%s: %d calls may be in flight, want %d", when, got, want)
		}
	}
	g.answered()
	expect("without overload", 1000)
	for range 50 {
		g.refused(now.Add(-time.Millisecond), now)
	}
	expect("after the refusals of one round trip", 9)
	for range 50 {
		now = now.Add(time.Second)
		g.refused(now, now)
	}
	expect("after many round trips", 1)
	for range 30 {
		g.answered()
	}
	expect("after answers", 4)
	now = now.Add(congestionLife)
	expect("long after the last refusal", 1000)
}
