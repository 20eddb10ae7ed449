//go:build !cgo

package main

// storesOnHeap is true because, without cgo, Pebble allocates its cache and memtables on the Go heap.
const storesOnHeap = true
