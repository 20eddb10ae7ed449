package main

import (
	"context"
	"net/http"
	"sync"
	"time"
)

const (
	// maxShares bounds into how many shares a request's time is divided. With more servers than
	// that, a share would be too short for a request that has to wait, so they are probed first.
	maxShares = 3
	// probeDelay is the head start of earlier servers over the next ones, whose number doubles each time.
	probeDelay = 250 * time.Millisecond
)

// firstResponding returns the index of a server that responds to HTTP, or -1. It prefers earlier ones,
// takes at most a share of the time left, and sends no key.
func firstResponding(ctx context.Context, hc *http.Client, bases []string) int {
	var probes sync.WaitGroup
	defer probes.Wait()
	limit := callTimeout
	if end, ok := ctx.Deadline(); ok {
		limit = time.Until(end)
	}
	ctx, cancel := context.WithTimeout(ctx, limit/maxShares)
	defer cancel()
	results := make(chan int, len(bases)) // an index, or -1 for a failure
	ticks := time.NewTicker(probeDelay)
	defer ticks.Stop()
	for started, failed, wanted := 0, 0, 1; failed < len(bases); {
		for ; started < min(wanted, len(bases)); started++ {
			i := started
			probes.Go(func() {
				if responds(ctx, hc, bases[i]) {
					results <- i
				} else {
					results <- -1
				}
			})
		}
		select {
		case i := <-results:
			if i >= 0 {
				return i
			}
			failed, wanted = failed+1, wanted+1
		case <-ticks.C:
			wanted = 2*started + 1
		}
	}
	return -1
}

func responds(ctx context.Context, hc *http.Client, base string) bool {
	req, err := http.NewRequestWithContext(ctx, http.MethodHead, base+"/livez", nil)
	if err != nil {
		return false
	}
	resp, err := hc.Do(req)
	return err == nil && resp.Body.Close() == nil
}
