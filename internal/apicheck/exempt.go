package main

import (
	"slices"
	"strings"
)

// isHarness reports whether the package in dir exists only for this
// repository's tests: e2e, what is below it, and packages such as statetest.
// These change with the tests that they serve.
func isHarness(dir string) bool {
	return strings.HasPrefix(dir+"/", "e2e/") || strings.HasSuffix(dir, "test")
}

// mayGrow reports whether the package in dir is meant for users to import, so that a new name needs no reason.
func mayGrow(dir string) bool {
	top, _, _ := strings.Cut(dir, "/")
	return top == "client" || top == "wire"
}

// isVersionBump reports whether a change is only a new value of a constant that
// names the newest format or protocol. Raising these is their purpose.
func isVersionBump(c change) bool {
	versions := []string{"cluster.FormatLevel", "shard/kernel.MaxLevel", "node/session.Version"}
	return slices.Contains(versions, c.name) && strings.HasPrefix(c.detail, "value changed")
}
