package oslimit

import "testing"

// TestMaxClients: clients never get the files that the stores need.
func TestMaxClients(t *testing.T) {
	for files, want := range map[uint64]int{256: 128, 1024: 512, 20_000: 17_500, 1 << 20: 1<<20 - reservedFiles, 1<<64 - 1: 1 << 30} {
		if got := MaxClients(files); got != want {
			t.Errorf("%d files: %d sockets, want %d", files, got, want)
		}
	}
}
