package exectest

import "syscall"

// attributes uses SIGKILL, which also ends a stopped process. Linux sends it when the starting thread
// ends, so no goroutine of the test binary may return while it is locked to its thread.
func attributes() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
