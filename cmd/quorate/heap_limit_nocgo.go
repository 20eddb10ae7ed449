//go:build !cgo

package main

// storesOnHeap is true because Pebble has no malloc for its cache and memtables.
const storesOnHeap = true
