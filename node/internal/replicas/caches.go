package replicas

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/clock"
)

// cachesEvery is how often the caches are looked after when no key filter is loading.
const cachesEvery = time.Second

// RunCaches sizes the block cache and loads the replicas' keys into the key filter, until ctx is done.
// Loading takes at most half of a processor.
func (s *Set) RunCaches(ctx context.Context) error {
	for clock.Sleep(ctx, cachesEvery) == nil {
		s.opts.Stores.FitCache()
		for _, r := range s.All() {
			if err := r.loadKeys(ctx); err != nil {
				return fmt.Errorf("load the key filter of shard %d: %w", r.ID, err)
			}
		}
	}
	return nil
}

func (r *Replica) loadKeys(ctx context.Context) error {
	for !r.Ended() {
		began := time.Now()
		if more, err := r.State.LoadKeys(); err != nil || !more {
			return err
		}
		if clock.Sleep(ctx, max(time.Since(began), time.Millisecond)) != nil {
			break
		}
	}
	return nil
}
