// Package exectest starts child processes that end with the test binary. That holds even if the binary is killed,
// panics or times out without running its cleanups.
package exectest

import (
	"context"
	"os/exec"
)

// SmallReserve is an environment entry that gives a node the disk reserve of "quorate dev". With the
// default, a test's uploads are refused on a disk that is 90% full, however much space that leaves.
const SmallReserve = "QUORATE_STORAGE_RESERVE_PERCENT=1"

// Command is [exec.CommandContext] followed by [Bind].
func Command(ctx context.Context, name string, args ...string) *exec.Cmd {
	return Bind(exec.CommandContext(ctx, name, args...))
}

// Bind sets cmd.SysProcAttr so that Linux kills the process when this one ends, and returns cmd.
func Bind(cmd *exec.Cmd) *exec.Cmd {
	cmd.SysProcAttr = attributes()
	return cmd
}
