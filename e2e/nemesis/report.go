package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// report collects the pauses of a run, and its failures.
type report struct {
	bound    time.Duration
	pauses   map[string][]pauses // by kind
	failures []error
}

func (r *report) fail(err error) {
	logf("FAIL: %v", err)
	r.failures = append(r.failures, err)
}

func (r *report) add(f fault, p pauses) {
	r.pauses[f.name] = append(r.pauses[f.name], p)
	if p.longest() > r.bound {
		r.fail(fmt.Errorf("%v: a pause of %.1f s exceeds the bound of %v", f, p.longest().Seconds(), r.bound))
	}
}

// table returns the longest pauses as Markdown.
func (r *report) table() string {
	var b strings.Builder
	b.WriteString("| Fault | Count | Longest pause of sends | Of deliveries |\n|---|--:|--:|--:|\n")
	for _, name := range slices.Sorted(maps.Keys(r.pauses)) {
		var worst pauses
		for _, p := range r.pauses[name] {
			worst = pauses{max(worst.send, p.send), max(worst.delivery, p.delivery)}
		}
		fmt.Fprintf(&b, "| `%s` | %d | %.1f s | %.1f s |\n", name, len(r.pauses[name]), worst.send.Seconds(), worst.delivery.Seconds())
	}
	return b.String()
}
