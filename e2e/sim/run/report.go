package main

import (
	"encoding/json"
	"fmt"
	"io"
	"sync"
	"time"
)

// report prints progress and failures, and accumulates the totals.
type report struct {
	o          *options
	out, err   io.Writer
	replayable bool
	began      time.Time

	mu      sync.Mutex
	seeds   int
	failed  int
	checked int
	virtual time.Duration
	cpu     time.Duration
	memory  int64
	events  int
	acks    int
	unknown int
	entries uint64
	calls   map[string]int

	progress progress
}

// add adds one seed's outcome to the totals, and prints any failures.
func (r *report) add(one outcome) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seeds++
	r.virtual += one.Virtual
	r.cpu += one.CPU
	r.memory = max(r.memory, one.Memory)
	r.events += one.Events
	r.acks += one.Acks
	r.unknown += one.Unknown
	r.entries += one.Entries
	r.progress.Checks += one.Progress.Checks
	r.progress.UnderFault += one.Progress.UnderFault
	r.progress.Slowest = max(r.progress.Slowest, one.Progress.Slowest)
	if one.checked {
		r.checked++
	}
	for op, n := range one.Calls {
		r.calls[op] += n
	}
	if len(one.Failures) > 0 {
		r.failed++
	}
	if r.o.json {
		_ = json.NewEncoder(r.out).Encode(one)
		return
	}
	if len(one.Failures) > 0 {
		r.printFailure(&one)
	}
	if every := 10; r.seeds%every == 0 {
		_, _ = fmt.Fprintf(r.err, "%d seeds, %d failed, %.1f s of one processor each\n", r.seeds, r.failed, r.cpu.Seconds()/float64(r.seeds))
	}
}

// maxFailuresShown limits the failures printed for one seed.
const maxFailuresShown = 8

func (r *report) printFailure(one *outcome) {
	_, _ = fmt.Fprintf(r.out, "FAIL seed %d: %s\n", one.Seed, one.Plan)
	for i, f := range one.Failures {
		if i == maxFailuresShown {
			_, _ = fmt.Fprintf(r.out, "  and %d others\n", len(one.Failures)-i)
			break
		}
		_, _ = fmt.Fprintf(r.out, "  %s\n", f)
	}
	_, _ = fmt.Fprintf(r.out, "  trace in %s\n", one.Dir)
	if r.replayable {
		_, _ = fmt.Fprintf(r.out, "  replay: %s\n", r.replay(one.Seed))
	}
}

// replay returns the command that reruns a seed.
func (r *report) replay(seed uint64) string {
	line := fmt.Sprintf("go run ./e2e/sim/run --seeds %d", seed)
	if r.o.mutant != "" {
		line += " --mutant " + r.o.mutant
	}
	return line
}

// summary holds the totals of all seeds.
type summary struct {
	Seeds        int            `json:"seeds"`
	Failed       int            `json:"failed"`
	Replayable   bool           `json:"replayable"`
	Histories    int            `json:"histories"` // histories that were checked
	VirtualHours float64        `json:"virtual_hours"`
	Took         float64        `json:"took_seconds"`
	CPUPerSeed   float64        `json:"cpu_seconds_per_seed"`
	MemoryMiB    int64          `json:"memory_mib"` // the highest peak of any seed
	Events       int            `json:"events"`
	Acks         int            `json:"acks"`
	Unknown      int            `json:"unknown"`
	Entries      uint64         `json:"entries"` // Raft log entries, counting one replica per shard
	Calls        map[string]int `json:"calls"`
	Progress     progress       `json:"progress"`
	Mutant       string         `json:"mutant,omitempty"`
}

// end prints the summary.
func (r *report) end() {
	l := summary{
		Seeds: r.seeds, Failed: r.failed, Replayable: r.replayable, Histories: r.checked,
		VirtualHours: r.virtual.Hours(), Took: time.Since(r.began).Seconds(), CPUPerSeed: r.cpu.Seconds() / float64(max(r.seeds, 1)),
		MemoryMiB: r.memory >> 10, Events: r.events, Acks: r.acks, Unknown: r.unknown, Entries: r.entries, Calls: r.calls, Mutant: r.o.mutant,
		Progress: r.progress,
	}
	if r.o.json {
		_ = json.NewEncoder(r.out).Encode(l)
		return
	}
	total := 0
	for _, n := range l.Calls {
		total += n
	}
	_, _ = fmt.Fprintf(r.out, "%d seeds, %d failed; %.2f virtual hours in %.0f s, %.1f s of one processor and up to %d MiB a seed; %d histories judged: %d events, %d calls (%d unknown), %d sends acknowledged, %d raft entries\n",
		l.Seeds, l.Failed, l.VirtualHours, l.Took, l.CPUPerSeed, l.MemoryMiB, l.Histories, l.Events, total, l.Unknown, l.Acks, l.Entries)
	_, _ = fmt.Fprintf(r.out, "progress: %d checks, %d under an active fault; the slowest that passed took %.1f s\n",
		l.Progress.Checks, l.Progress.UnderFault, l.Progress.Slowest.Seconds())
}
