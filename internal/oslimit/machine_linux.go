package oslimit

import "syscall"

// machineMemory returns the bytes of memory that the machine has, or 0 if that is unknown.
func machineMemory() uint64 {
	var info syscall.Sysinfo_t
	if err := syscall.Sysinfo(&info); err != nil {
		return 0
	}
	return uint64(info.Totalram) * uint64(info.Unit) //nolint:unconvert // the field's type depends on the architecture
}
