package main

import (
	"math"
	"runtime/debug"
)

// limitHeap sets Go's soft memory limit from the node's memory, and returns a function that restores the old limit. It
// reserves memory that the garbage collector does not track: the row cache, the program and the kernel's buffers.
// Unless includesStores is set, it also reserves memory for the stores' caches and memtables. A memory of 0 means
// unknown, and changes nothing.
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
