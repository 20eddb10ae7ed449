// Package testsize lets a slow test say which runs leave it out. A plain "go test" runs every test.
package testsize

import "testing"

// SkipRace skips a test under the race detector, where it would take minutes. It is for tests that
// go through every route, role or rule one request at a time, while other tests race the same code.
func SkipRace(tb testing.TB) {
	tb.Helper()
	if raceEnabled {
		tb.Skip("too slow for the race detector")
	}
}

// Slow skips a test with -short. It is for tests that take more than about two seconds of CPU time,
// if a quicker one covers the same feature.
func Slow(tb testing.TB) {
	tb.Helper()
	if testing.Short() {
		tb.Skip("slow")
	}
}

// Large skips a test of large inputs with -short, and under the race detector.
func Large(tb testing.TB) {
	tb.Helper()
	SkipRace(tb)
	Slow(tb)
}

// Seeds returns how many seeds a property test runs: all, or at most two with -short.
func Seeds(all uint64) uint64 {
	if testing.Short() {
		return min(all, 2)
	}
	return all
}
