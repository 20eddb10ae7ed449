package oslimit

import (
	"os"
	"runtime/debug"
)

// AvailableMemory returns how many bytes the process may use: the least of the machine's memory, the
// limits of its control groups, and GOMEMLIMIT. It returns 0 if the machine's memory is unknown.
func AvailableMemory() uint64 {
	return min(machineMemory(), cgroupLimit(os.DirFS("/")), uint64(debug.SetMemoryLimit(-1)))
}
