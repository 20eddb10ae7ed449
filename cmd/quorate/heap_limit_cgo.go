//go:build cgo

package main

// storesOnHeap is false because Pebble allocates its cache and memtables with malloc.
const storesOnHeap = false
