package kernel

import "testing"

func TestArenaKeepsWhatRecentBatchesNeeded(t *testing.T) {
	var a arena
	value := make([]byte, arenaChunk)
	batches := func(n, chunks int) {
		for range n {
			for range chunks {
				a.clone(value)
			}
			a.clear()
		}
	}
	batches(1, keptChunks)
	batches(2*trimAfter, 2)
	if len(a.chunks) != 2 {
		t.Errorf("%d chunks are kept long after a large batch, want 2", len(a.chunks))
	}
	if n := testing.AllocsPerRun(1, func() { batches(2*trimAfter, 2) }); n != 0 {
		t.Errorf("steady batches made %v allocations", n)
	}
}
