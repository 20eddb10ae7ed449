package testsize

import "testing"

// Bench returns the size of a benchmark's input: n, or a twentieth of it with -short, which only
// checks that the benchmark still works.
func Bench(n int) int {
	if testing.Short() {
		return n / 20
	}
	return n
}
