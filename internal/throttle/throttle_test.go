package throttle

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

func TestJobsShareTheLimit(t *testing.T) {
	for name, c := range map[string]struct {
		processors int
		eventEvery time.Duration
		want       time.Duration
	}{
		"busy":            {2, 5 * time.Millisecond, 8 * time.Second},
		"more processors": {16, 5 * time.Millisecond, time.Second},
		"nearly idle":     {2, 500 * time.Millisecond, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			l := NewLimiter(c.processors, func() uint64 { return uint64(time.Since(start) / c.eventEvery) })
			time.Sleep(time.Minute) // saves up nothing
			began := time.Now()
			var jobs sync.WaitGroup
			for range 2 {
				jobs.Go(func() {
					for range 10_000 {
						if err := l.Wait(t.Context(), 100*time.Microsecond); err != nil {
							t.Error(err)
						}
					}
				})
			}
			if jobs.Wait(); (time.Since(began) - c.want).Abs() > burst+minDelay {
				t.Errorf("%s: two seconds of work took %v, want %v", name, time.Since(began), c.want)
			}
		})
	}
}
