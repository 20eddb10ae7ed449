package main

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

// draw returns as many faults as there are kinds.
func draw(t *testing.T, args ...string) (faults []fault) {
	t.Helper()
	o, err := parseOptions(args)
	must(t, err)
	s, c := newSchedule(o), newCluster(o.edges, "", nil)
	for range o.kinds {
		faults = append(faults, s.next(c))
	}
	return faults
}

func TestScheduleFollowsTheSeed(t *testing.T) {
	a, again, b := fmt.Sprint(draw(t, "-seed=1")), fmt.Sprint(draw(t, "-seed=1")), fmt.Sprint(draw(t, "-seed=2"))
	if a != again || a == b {
		t.Errorf("seed 1: %s\nseed 1: %s\nseed 2: %s", a, again, b)
	}
}

func TestScheduleCoversAllKinds(t *testing.T) {
	for edges, want := range []string{
		"8 [fill-all-storage kill-all-storage]",
		"12 [fill-all-storage isolate-edge kill-all-storage kill-edge pause-edge]",
		"12 [fill-all-storage kill-all-storage]",
	} {
		kinds, outages := map[string]bool{}, []string{}
		for _, f := range draw(t, fmt.Sprint("-edges=", edges)) {
			if kinds[f.name] = true; f.outage {
				outages = append(outages, f.name)
			}
		}
		slices.Sort(outages)
		if got := fmt.Sprint(len(kinds), outages); got != want {
			t.Errorf("kinds and outages with %d edges: %s, want %s", edges, got, want)
		}
	}
}

func TestDroppedDirections(t *testing.T) {
	for name, want := range map[string]int{"cut-storage-one-way": 1, "cut-edge-storage": 2, "isolate-storage": 8} {
		got := 0
		for _, sources := range draw(t, "-only", name)[0].drops() {
			got += len(sources)
		}
		if got != want {
			t.Errorf("%s cuts %d directions, want %d", name, got, want)
		}
	}
}

func TestBadOptions(t *testing.T) {
	for _, args := range []string{"1h", "-edges=-1", "-edges=1 -edge-kill", "-duration=0", "-only=(", "-edges=0 -only=edge"} {
		if _, err := parseOptions(strings.Fields(args)); err == nil {
			t.Errorf("%s is accepted", args)
		}
	}
}

func TestReport(t *testing.T) {
	r, f := report{bound: 5 * time.Second, pauses: map[string][]pauses{}}, draw(t, "-only=kill-edge")[0]
	r.add(f, pauses{time.Second, 6 * time.Second})
	r.add(f, pauses{2 * time.Second, 5 * time.Second})
	if len(r.failures) != 1 || !strings.HasSuffix(r.table(), "| `kill-edge` | 2 | 2.0 s | 6.0 s |\n") {
		t.Errorf("failures: %v\n%s", r.failures, r.table())
	}
}
