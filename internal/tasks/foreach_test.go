package tasks

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestForEachLimitsConcurrency(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began, ended := time.Now(), make([]time.Duration, 5)
		ForEach(len(ended), 2, func(i int) {
			time.Sleep(time.Nanosecond) // virtual time
			ended[i] = time.Since(began)
		})
		if want := []time.Duration{1, 1, 2, 2, 3}; !slices.Equal(ended, want) {
			t.Errorf("calls ended after %v, want %v", ended, want)
		}
	})
}
