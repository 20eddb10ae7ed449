//go:build unix

package transport

import (
	"io/fs"
	"syscall"
)

// isPrivate reports whether only the file's owner can access it. A root-owned file may also be readable by its group,
// because container runtimes mount secrets that way.
func isPrivate(info fs.FileInfo) bool {
	othersPerm := info.Mode().Perm() & 0o077
	owner, ok := info.Sys().(*syscall.Stat_t)
	return othersPerm == 0 || othersPerm == 0o040 && ok && owner.Uid == 0
}
