//go:build unix

package kernel

import "syscall"

// reserve returns zeroed memory outside of the Go heap, which costs nothing until it is touched.
// If the system refuses, the memory is the heap's.
func reserve(size int) (memory []byte, free func()) {
	memory, err := syscall.Mmap(-1, 0, size, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_ANON|syscall.MAP_PRIVATE)
	if err != nil {
		return make([]byte, size), func() {}
	}
	return memory, func() { _ = syscall.Munmap(memory) } // it fails only for memory that is not mapped
}
