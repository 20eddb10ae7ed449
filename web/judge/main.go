// Command judge reads a history from its standard input, as package history writes
// it, and gives it to the simulator's checkers. It prints each violation, and exits
// with 1 if there is one. The tests of the TypeScript client record such a history.
package main

import (
	"fmt"
	"os"

	"github.com/quorate/quorate/e2e/sim/check"
	"github.com/quorate/quorate/e2e/sim/history"
)

func main() {
	os.Exit(run()) //nolint:forbidigo // this is main
}

func run() int {
	h, err := history.Read(os.Stdin)
	if err != nil {
		fmt.Fprintln(os.Stderr, "judge:", err)
		return 2
	}
	violations := check.All(h)
	for _, v := range violations {
		fmt.Fprintln(os.Stdout, v)
	}
	if len(violations) > 0 {
		return 1
	}
	fmt.Fprintf(os.Stdout, "%d events, no violation\n", len(h.Events))
	return 0
}
