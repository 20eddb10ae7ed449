package chat

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestStepLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, began := newStepLimit(), time.Now()
		var release func()
		for range cap(l.first) {
			release = l.acquire(t.Context(), false)
		}
		l.acquire(t.Context(), true)
		release()
		release = l.acquire(t.Context(), false)
		if waited := time.Since(began); waited != 0 {
			t.Errorf("a retry, or a step with a free permit, waited %v", waited)
		}
		l.acquire(t.Context(), false)
		if waited := time.Since(began); waited != maxHold {
			t.Errorf("a step behind stuck ones waited %v", waited)
		}
		synctest.Wait()
		if release(); len(l.first) != 1 {
			t.Errorf("%d permits are taken, want 1", len(l.first))
		}
	})
}
