//go:build unix

package kernel

import "syscall"

// reserve returns zeroed memory outside the Go heap, which costs nothing until it is touched. If mmap fails, it falls
// back to the heap.
func reserve(size int) (memory []byte, free func()) {
	memory, err := syscall.Mmap(-1, 0, size, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_ANON|syscall.MAP_PRIVATE)
	if err != nil {
		return make([]byte, size), func() {}
	}
	return memory, func() { _ = syscall.Munmap(memory) } // it fails only for memory that is not mapped
}
