package main

import (
	"os"
	"path/filepath"
)

// diskLostFile is a marker file in a node's directory with the effect of "serve --disk-lost". It exists because "up"
// cannot pass flags through systemd. The node removes it once it has rejoined.
const diskLostFile = "disk-lost"

func markDiskLost(dir string) error {
	return writeSecret(filepath.Join(dir, diskLostFile), nil)
}

func isDiskLost(dir string) bool { return exists(filepath.Join(dir, diskLostFile)) }

func clearDiskLost(e *env, dir string) {
	if !isDiskLost(dir) {
		return
	}
	if err := os.Remove(filepath.Join(dir, diskLostFile)); err != nil {
		e.say("quorate: %v: delete that file, or each start acts as if with --disk-lost", err)
	}
}
