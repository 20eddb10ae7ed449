package delivery

import (
	"context"
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Only the last cursor of a backlog is saved in the background.
func TestCursorInBackground(t *testing.T) {
	test(t, func(w *fixture) {
		ids := make([]wire.ConversationID, 3*roundSize)
		for i := range ids {
			ids[i] = wire.ConversationID("c" + strconv.Itoa(i))
		}
		w.create(ids...)
		synctest.Wait()
		var saved atomic.Int32
		nextEntry := make(chan struct{})
		w.r.opts.Background = func(_ context.Context, _ wire.AppID, c kernel.Command) error {
			saved.Add(1)
			<-nextEntry
			_, err := w.do(c)
			return err
		}
		before := w.place().Moves
		w.send(ids[0], "first")
		synctest.Wait()
		for _, id := range ids {
			w.send(id, "more")
		}
		close(nextEntry)
		synctest.Wait()
		if moves := w.place().Moves - before; moves != 4 || saved.Load() != 2 {
			w.t.Errorf("%d of %d cursors were saved in the background, want 2 of 4", saved.Load(), moves)
		}
	})
}
