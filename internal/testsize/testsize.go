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

// Large skips a test of large inputs with -short, and under the race detector.
func Large(tb testing.TB) {
	tb.Helper()
	SkipRace(tb)
	if testing.Short() {
		tb.Skip("large inputs")
	}
}
