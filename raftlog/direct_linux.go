package raftlog

import (
	"os"
	"syscall"
)

// setDirect turns O_DIRECT on or off. While it is on, writes bypass the page cache.
func setDirect(fd uintptr, on bool) error {
	flags, _, errno := syscall.Syscall(syscall.SYS_FCNTL, fd, syscall.F_GETFL, 0)
	if flags &^= syscall.O_DIRECT; on {
		flags |= syscall.O_DIRECT
	}
	if errno == 0 {
		_, _, errno = syscall.Syscall(syscall.SYS_FCNTL, fd, syscall.F_SETFL, flags)
	}
	if errno != 0 {
		return os.NewSyscallError("fcntl", errno)
	}
	return nil
}
