package replicas

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/clock"
)

// cachesEvery is the interval of cache maintenance while no key filter is loading.
const cachesEvery = time.Second

// loadStepWork is the approximate maximum CPU time of one loading step. Any time beyond it was spent waiting for the
// disk.
const loadStepWork = time.Millisecond

// RunCaches sizes the block cache, expires unused rows, and loads the replicas' key filters in the background, until
// ctx is done. Loading takes at most half of a processor, and is paced as bulk work.
func (s *Set) RunCaches(ctx context.Context) error {
	for clock.Sleep(ctx, cachesEvery) == nil {
		storesOf(s.storage).FitCache()
		s.packed.Expire(s.opts.Wall())
		for _, r := range s.All() {
			if err := s.loadKeys(ctx, r); err != nil {
				return fmt.Errorf("load the key filter of shard %d: %w", r.ID, err)
			}
		}
		s.loadingKeys.Store(false)
	}
	return nil
}

// LoadingKeys reports whether the key filter is being loaded.
func (s *Set) LoadingKeys() bool { return s.loadingKeys.Load() }

func (s *Set) loadKeys(ctx context.Context, r *Replica) error {
	for !r.Ended() && ctx.Err() == nil {
		began := time.Now()
		if more, err := r.State.LoadKeys(); err != nil || !more {
			return err
		}
		s.loadingKeys.Store(true)
		took := time.Since(began)
		delay := storesOf(s.storage).Pacer().Reserve(min(took, loadStepWork))
		_ = clock.Sleep(ctx, max(took, delay, time.Millisecond)) // the loop ends with ctx
	}
	return nil
}
