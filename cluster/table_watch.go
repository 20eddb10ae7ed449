package cluster

import (
	"context"
	"sync"
	"sync/atomic"
)

// tableHolder holds the current [Table], and notifies waiters when it is replaced.
type tableHolder struct {
	table atomic.Pointer[Table]

	mu struct {
		sync.Mutex
		changed chan struct{} // closed when the table is replaced
	}
}

func newTableHolder() *tableHolder {
	b := new(tableHolder)
	b.table.Store(newTable(&record{Version: recordFirst}))
	b.mu.changed = make(chan struct{})
	return b
}

// put replaces the table and then wakes the waiters. Because of this order, a reader that calls changed before it loads
// the table misses no update.
func (b *tableHolder) put(t *Table) {
	b.table.Store(t)
	b.mu.Lock()
	defer b.mu.Unlock()
	close(b.mu.changed)
	b.mu.changed = make(chan struct{})
}

func (b *tableHolder) changed() <-chan struct{} {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.mu.changed
}

// wait blocks until isReady returns true for the table. It returns an error if ctx is done first, or if the channel
// shutdown is closed first.
func (b *tableHolder) wait(ctx context.Context, shutdown <-chan struct{}, isReady func(*Table) bool) error {
	for {
		changed := b.changed()
		if isReady(b.table.Load()) {
			return nil
		}
		select {
		case <-changed:
		case <-shutdown:
			return ErrClosed
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
