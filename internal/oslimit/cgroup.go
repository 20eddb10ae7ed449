package oslimit

import (
	"io/fs"
	"math"
	"path"
	"slices"
	"strconv"
	"strings"
)

// cgroupLimit returns the memory limit of the process's control groups (cgroup v1 or v2), or math.MaxUint64 if there is
// none. In a container, this limit is usually below the machine's memory. The parameter root is the machine's file
// system.
func cgroupLimit(root fs.FS) uint64 {
	limit := uint64(math.MaxUint64)
	groups, err := fs.ReadFile(root, "proc/self/cgroup")
	if err != nil {
		return limit // not Linux
	}
	// Each line is number:controllers:path. Cgroup v2 has a single line, whose list of controllers is empty.
	for line := range strings.Lines(string(groups)) {
		parts := strings.SplitN(strings.TrimSpace(line), ":", 3)
		if len(parts) < 3 {
			continue
		}
		switch controllers := strings.Split(parts[1], ","); {
		case parts[1] == "":
			limit = min(limit, smallestLimit(root, "sys/fs/cgroup", parts[2], "memory.max"))
		case slices.Contains(controllers, "memory"):
			limit = min(limit, smallestLimit(root, "sys/fs/cgroup/memory", parts[2], "memory.limit_in_bytes"))
		}
	}
	return limit
}

// smallestLimit returns the smallest limit of a control group and its ancestors. It skips missing files, which are
// normal in a container. There, the group's path might be its path on the host, while only the files at the root of the
// mount exist.
func smallestLimit(root fs.FS, mount, group, file string) uint64 {
	limit := uint64(math.MaxUint64)
	for at := path.Clean("/" + group); ; at = path.Dir(at) {
		text, err := fs.ReadFile(root, path.Join(mount, at, file))
		if err == nil {
			// "max", or anything else that is not a number, means no limit.
			if bytes, err := strconv.ParseUint(strings.TrimSpace(string(text)), 10, 64); err == nil && bytes > 0 {
				limit = min(limit, bytes)
			}
		}
		if at == "/" {
			return limit
		}
	}
}
