package oslimit

import (
	"encoding/binary"
	"syscall"
)

// machineMemory returns the bytes of memory that the machine has, or 0 if that is unknown.
func machineMemory() uint64 {
	text, err := syscall.Sysctl("hw.memsize")
	if err != nil {
		return 0
	}
	// Sysctl returns the raw number as a string, and drops a trailing zero byte.
	var number [8]byte
	copy(number[:], text)
	return binary.LittleEndian.Uint64(number[:])
}
