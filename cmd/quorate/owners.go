package main

import (
	"path/filepath"

	"github.com/quorate/quorate/internal/fileowner"
)

// restoreOwners gives everything in each directory to the owner of that directory. If this command runs as root, the
// node's user could otherwise not open the files that it has written. It skips directories that are missing or belong
// to root.
func restoreOwners(e *env, dirs ...string) {
	for _, dir := range dirs {
		if owner, ok := fileowner.Of(dir); ok {
			chownTree(e, owner, dir)
		}
	}
}

// restoreNodeOwners calls [restoreOwners] only if dir holds a node's data. The path comes from a flag, and a mistyped
// path must not change the owner of unrelated files.
func restoreNodeOwners(e *env, dir string) {
	if exists(filepath.Join(dir, "store.json")) || exists(filepath.Join(dir, nodeConfig)) {
		restoreOwners(e, dir)
	}
}

func chownTree(e *env, owner fileowner.Owner, dir string) {
	if err := owner.Give(dir); err != nil {
		e.say("Files in %s may still belong to root (%v). Run: chown -R %d:%d %[1]s", dir, err, owner.UID, owner.GID)
	}
}
