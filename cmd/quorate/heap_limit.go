package main

import (
	"math"
	"runtime/debug"
)

// limitHeap sets Go's soft memory limit, given the bytes of memory that the node may use. It returns a function that
// restores the old limit. If memory is 0, which means unknown, it changes nothing.
//
// The limit leaves a reserve for memory that the garbage collector does not track: the cache of stored rows, the
// program's code and the kernel's buffers. If heapIncludesStores is false, Pebble's caches and memtables are outside
// the Go heap too, and the reserve is larger.
func limitHeap(memory uint64, heapIncludesStores bool) (undo func()) {
	if memory == 0 {
		return func() {}
	}
	const maxOutsideHeap, rowCacheShare = 1 << 30, 32
	all := int64(min(memory, math.MaxInt64))
	outside := min(all/4, maxOutsideHeap)
	if heapIncludesStores {
		outside /= 2
	}
	before := debug.SetMemoryLimit(all - outside - all/rowCacheShare)
	return func() { debug.SetMemoryLimit(before) }
}
