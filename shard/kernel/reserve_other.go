//go:build !unix

package kernel

// reserve returns zeroed memory.
func reserve(size int) (memory []byte, free func()) { return make([]byte, size), func() {} }
