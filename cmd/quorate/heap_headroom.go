package main

import (
	"context"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
)

const (
	// collectionSeconds is the target interval between garbage collections on a busy node.
	collectionSeconds = 10
	// Headroom is how much garbage is allowed to accumulate between collections. GOGC is raised above its default only
	// as long as the headroom is at most 1/headroomShare of the node's memory, and at most maxHeadroom bytes.
	headroomShare, maxHeadroom = 128, 512 << 20
	// GOGC is capped too. GOGC is a percentage of the live heap, and that heap can grow before the next adjustment.
	// With a very high GOGC, the headroom would then grow far beyond its limits.
	defaultGCPercent, maxGCPercent = 100, 300
)

// gcPercent returns the GOGC value for a node. Its arguments are in bytes: the node's memory, the size of the live
// heap, and the amount allocated in the last second.
func gcPercent(memory, live, allocated uint64) int {
	const step = 50 // round GOGC, so that it changes rarely: each change stops the world briefly
	headroom := min(allocated*collectionSeconds, memory/headroomShare, maxHeadroom)
	return max(int(min(headroom*100/max(live, 1), maxGCPercent))/step*step, defaultGCPercent)
}

// adjustHeadroom starts a goroutine that raises GOGC while the node is busy. It returns a function that stops the
// goroutine and restores the default GOGC. By default, Go collects garbage whenever the heap has doubled. Under load, a
// small heap doubles many times a second.
//
// An idle node keeps Go's default. If the operator has set GOGC, adjustHeadroom does nothing.
func adjustHeadroom(ctx context.Context, memory uint64) (undo func()) {
	if os.Getenv("GOGC") != "" {
		return func() {}
	}
	ctx, cancel := context.WithCancel(ctx)
	var job sync.WaitGroup
	job.Go(func() {
		defer debug.SetGCPercent(defaultGCPercent)
		percent := defaultGCPercent
		for _, before := readHeap(); clock.Sleep(ctx, time.Second) == nil; {
			live, allocated := readHeap()
			if next := gcPercent(memory, live, allocated-before); next != percent {
				percent = next
				debug.SetGCPercent(percent)
			}
			before = allocated
		}
	})
	return func() {
		cancel()
		job.Wait()
	}
}

// readHeap returns the size of the live heap and stacks, on which GOGC is based, and the total bytes ever allocated.
func readHeap() (live, allocated uint64) {
	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/stack:bytes"}, {Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64() + samples[1].Value.Uint64(), samples[2].Value.Uint64()
}
