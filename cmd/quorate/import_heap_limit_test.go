package main

import (
	"math"
	"runtime"
	"runtime/debug"
	"testing"
)

func TestLimitImportHeap(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(math.MaxInt64))
	runtime.GC()
	for variable, limited := range map[string]bool{"": true, "off": false} {
		t.Setenv("GOMEMLIMIT", variable)
		undo := limitImportHeap(t.Context())
		during := debug.SetMemoryLimit(-1)
		undo()
		if after := debug.SetMemoryLimit(-1); during < importHeap || (during < math.MaxInt64) != limited || after != math.MaxInt64 {
			t.Errorf("with GOMEMLIMIT=%s the limit is %d, and afterwards %d", variable, during, after)
		}
	}
}
