package oslimit

import (
	"os"
	"runtime/debug"
)

// AvailableMemory returns how many bytes the process may use: the least of the machine's memory, the
// limits of its control groups, and GOMEMLIMIT. It returns 0 if the machine's memory is unknown.
func AvailableMemory() uint64 {
	return min(machineMemory(), cgroupLimit(os.DirFS("/")), uint64(debug.SetMemoryLimit(-1)))
}

const (
	minCacheBytes = 24 << 20
	maxCacheBytes = 512 << 20
)

// BlockCacheBytes returns the size of Pebble's block cache: 1/64 of the memory, but at least minCacheBytes and at most
// maxCacheBytes. The size matters because the cache holds the SSTables' Bloom filters. If the filters do not fit, every
// lookup of a missing key reads a file.
//
// On a machine that several nodes share, the cache starts at minCacheBytes. The result `growth` is then the number of
// bytes by which the cache is allowed to grow as the stored data grows.
func BlockCacheBytes(memory uint64, sharedMachine bool) (initial, growth int64) {
	size := int64(min(max(memory/64, minCacheBytes), maxCacheBytes))
	if sharedMachine {
		return minCacheBytes, size - minCacheBytes
	}
	return size, 0
}
