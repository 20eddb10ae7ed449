package main

import (
	"os"
	"path/filepath"
)

// diskLostFile is a marker file in a node's directory. It has the same effect as "quorate serve --disk-lost": the node
// copies all its data from the other nodes. The file is needed because "quorate up" starts the node through systemd,
// and cannot pass flags to it. The node removes the file once it has rejoined.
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
