package main

import (
	"math"
	"runtime/debug"
)

// limitHeap has the garbage collector keep the heap within a node's memory, and returns a function
// that undoes it. It leaves room for what the collector does not see: the row cache, the program, the
// kernel's buffers, and the stores' caches and memtables unless the heap includes them.
// A memory of 0 is unknown, and changes nothing.
func limitHeap(memory uint64, includesStores bool) (undo func()) {
	if memory == 0 {
		return func() {}
	}
	const maxOutsideHeap, rowCacheShare = 1 << 30, 32
	all := int64(min(memory, math.MaxInt64))
	outside := min(all/4, maxOutsideHeap)
	if includesStores {
		outside /= 2
	}
	before := debug.SetMemoryLimit(all - outside - all/rowCacheShare)
	return func() { debug.SetMemoryLimit(before) }
}
