// Command run runs the simulator: one process for each seed, several at once.
//
//	go run ./e2e/sim/run --seeds 1-100
//
// It builds the simulator's test binary once, with the runtime overlay that makes each seed deterministic. If the
// overlay does not apply to the installed version of Go, it prints a warning, and runs cannot be replayed. A failed
// seed leaves its log and history in its own directory, and is printed with the command that replays it. A seed that
// exceeds the real-time limit is treated as hung, and fails with the stacks of all goroutines.
//
// The output ends with a summary of seeds, virtual hours, calls, acknowledgements and checked histories. The exit code
// is 0 if all seeds passed, 1 on any failure, and 2 for a usage error.
package main
