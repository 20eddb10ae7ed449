package main

import (
	"math"
	"runtime/debug"
)

// limitHeap has the garbage collector keep the heap within a node's memory, and returns a function
// that undoes it. The collector does not see the stores' caches and memtables, so it leaves them room.
// A memory of 0 is unknown, and changes nothing.
func limitHeap(memory uint64) (undo func()) {
	if memory == 0 {
		return func() {}
	}
	const maxOutsideHeap, rowCacheShare = 1 << 30, 32
	all := int64(min(memory, math.MaxInt64))
	before := debug.SetMemoryLimit(all - min(all/4, maxOutsideHeap) - all/rowCacheShare)
	return func() { debug.SetMemoryLimit(before) }
}
