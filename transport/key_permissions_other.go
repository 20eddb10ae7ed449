//go:build !unix

package transport

import "io/fs"

// isPrivate reports whether only the file's owner can access it.
func isPrivate(info fs.FileInfo) bool { return info.Mode().Perm()&0o077 == 0 }
