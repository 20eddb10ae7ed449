package memlimit

import (
	"runtime"
	"runtime/metrics"
)

// Process is the [Meter] of this process.
type Process struct {
	// Anonymous returns the resident bytes that no file backs, or 0 if they are unknown.
	Anonymous func() uint64
}

// Read implements [Meter]. It adds the live heap, the stacks, the runtime's own memory, and what is outside the
// runtime. It leaves out the heap's free space, which new sessions can use.
func (p Process) Read() (bytes int64, collections uint64) {
	samples := []metrics.Sample{
		{Name: "/gc/cycles/total:gc-cycles"},
		{Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/total:bytes"},
		{Name: "/memory/classes/heap/released:bytes"},
		{Name: "/memory/classes/heap/free:bytes"},
		{Name: "/memory/classes/heap/unused:bytes"},
		{Name: "/memory/classes/heap/objects:bytes"},
	}
	metrics.Read(samples)
	value := func(i int) int64 { return int64(samples[i].Value.Uint64()) }
	live, mapped, heap := value(1), value(2)-value(3), value(4)+value(5)+value(6)
	return live + max(mapped, int64(p.Anonymous())) - heap, samples[0].Value.Uint64()
}

// Collect implements [Meter].
func (Process) Collect() { runtime.GC() }
