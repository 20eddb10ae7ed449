package mux

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestSlowYieldIsNotRepeated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var y yielder
		for i, step := range []struct {
			after, takes time.Duration
			yields       bool
		}{{0, slowYield, true}, {0, 2 * slowYield, true}, {yieldBackoff / 2, 0, false}, {yieldBackoff / 2, 0, true}} {
			time.Sleep(step.after)
			yielded := false
			y.yieldUnlessSlow(func() {
				yielded = true
				time.Sleep(step.takes)
			})
			if yielded != step.yields {
				t.Errorf("step %d: yielded: %v", i, yielded)
			}
		}
	})
}
