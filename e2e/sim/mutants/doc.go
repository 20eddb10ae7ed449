// Command mutants verifies that the simulator and the tests can find bugs. It enables each planted bug (a mutant) in
// turn, and fails if one goes undetected.
//
//	go run ./e2e/sim/mutants
//
// It builds the simulator and the tests of some packages once, with the build tag mutants and the overlay for Go's
// runtime. For each mutant (see package mutant), it then runs a scenario written for that kind of bug, or random seeds
// until one fails. Bugs that the simulator is unlikely to trigger have a directed test instead.
//
// Invariants:
//
//   - A mutant counts as found only if the same run passes without it.
//   - Each run is a separate process with one mutant enabled.
//   - The command prints a table of results, and exits with code 1 if a mutant was not found.
package main
