package hooks

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/keyedsem"
)

func TestHangingHookDelaysNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := &Engine{permits: keyedsem.New[lane](atOnce)}
		hangs := lane{hook: "_clientOnline"}
		for range 2 * atOnce {
			go func() { _ = e.take(t.Context(), hangs, func() error { <-t.Context().Done(); return nil }) }()
		}
		synctest.Wait()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		for _, other := range []lane{{hook: hookAway}, {hook: hangs.hook, nested: true}} {
			if err := e.take(ctx, other, func() error { return nil }); err != nil {
				t.Errorf("%+v: %v", other, err)
			}
		}
		if err := e.take(ctx, hangs, func() error { return nil }); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("one more call of the hook that hangs: %v", err)
		}
	})
}
