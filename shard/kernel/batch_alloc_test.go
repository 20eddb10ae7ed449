package kernel

import "testing"

// TestWriteKeepsKeyOnStack: every command writes rows, so a key that escapes costs an allocation for each row.
func TestWriteKeepsKeyOnStack(t *testing.T) {
	const table = 7
	var b batch
	var seen string
	b.Watch(func(key []byte) {
		if seen != string(key) {
			seen = string(key)
		}
	}, table)
	allocs := testing.AllocsPerRun(100, func() {
		var buffer [64]byte
		b.noteWrite(append(buffer[:0], 0, 1, table, 'a'))
	})
	if allocs != 0 || seen != "\x00\x01\x07a" {
		t.Errorf("a write took %v allocations, and the watcher saw %q", allocs, seen)
	}
}
