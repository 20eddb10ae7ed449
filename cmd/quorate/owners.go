package main

import (
	"path/filepath"

	"github.com/quorate/quorate/internal/fileowner"
)

// restoreOwners gives the contents of each directory to its owner, who could not open what root has
// written there. It skips directories that are missing or belong to root.
func restoreOwners(e *env, dirs ...string) {
	for _, dir := range dirs {
		if owner, ok := fileowner.Of(dir); ok {
			giveTo(e, owner, dir)
		}
	}
}

// restoreNodeOwners is [restoreOwners] for a directory that a flag names, if it does hold a node's data.
func restoreNodeOwners(e *env, dir string) {
	if exists(filepath.Join(dir, "store.json")) || exists(filepath.Join(dir, nodeConfig)) {
		restoreOwners(e, dir)
	}
}

func giveTo(e *env, owner fileowner.Owner, dir string) {
	if err := owner.Give(dir); err != nil {
		e.say("Files in %s may still belong to root (%v). Run: chown -R %d:%d %[1]s", dir, err, owner.UID, owner.GID)
	}
}
