package main

import (
	"context"
	"net/http"
	"sync"
	"time"
)

const (
	// maxShares is the maximum number of servers among which a request's timeout is divided. With more servers, each
	// share would be too short for a slow request. So if there are more servers, they are first probed with a cheap
	// HEAD request, to find one that is up.
	maxShares = 3
	// probeDelay is the delay between rounds of probes. Each round about doubles the number of servers that have been
	// probed.
	probeDelay = 250 * time.Millisecond
)

// firstResponding probes the servers at the given base URLs, and returns the index of one that responds, or -1. It
// prefers servers that are earlier in the list, and uses at most 1/maxShares of the time that ctx has left. The probes
// carry no credentials.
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
