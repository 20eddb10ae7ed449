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
	// The headroom for garbage is at most 1/headroomShare of the node's memory, and at most maxHeadroom bytes.
	headroomShare, maxHeadroom = 128, 512 << 20
	// GOGC is capped too, because it multiplies a live heap that can grow before the next adjustment.
	defaultGCPercent, maxGCPercent = 100, 300
)

// gcPercent returns the GOGC value for a node with the given memory, live heap and allocations per second, all in
// bytes.
func gcPercent(memory, live, allocated uint64) int {
	const step = 50 // each change stops the world briefly
	headroom := min(allocated*collectionSeconds, memory/headroomShare, maxHeadroom)
	return max(int(min(headroom*100/max(live, 1), maxGCPercent))/step*step, defaultGCPercent)
}

// adjustHeadroom spaces out the garbage collections of a busy node, and returns a function that undoes it.
// Go collects whenever the heap has doubled, so a small heap is marked many times a second under load.
// An idle node keeps Go's default, and so does one whose operator has set GOGC.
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
