package main

import (
	"runtime/debug"

	"github.com/quorate/quorate/internal/memlimit"
)

// limitHeap sets Go's soft memory limit to [memlimit.Budgets.Heap], given the bytes of memory that the node may use. It
// returns a function that restores the old limit. If memory is 0, which means unknown, it changes nothing.
func limitHeap(memory uint64, heapIncludesStores bool) (undo func()) {
	if memory == 0 {
		return func() {}
	}
	before := debug.SetMemoryLimit(memlimit.For(memory).Heap(heapIncludesStores))
	return func() { debug.SetMemoryLimit(before) }
}
