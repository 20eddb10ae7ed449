package backups

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/erased"
	"github.com/quorate/quorate/node/internal/router/peer"
	"github.com/quorate/quorate/node/route"
)

const (
	// erasurePoll is how often a scheduler checks for new erasures. The check reads only this node's memory.
	erasurePoll = 10 * time.Second
	// erasureRetry is the further delay after a failure.
	erasureRetry = time.Minute
	// erasureTimeout bounds one attempt in the background.
	erasureTimeout = 10 * time.Minute
)

// Erasures lists the cluster's erasures.
type Erasures interface {
	// Version changes after each erasure. It is empty before the first.
	Version() string
	All(ctx context.Context) ([]erased.Record, error)
}

// watchErasures copies new erasures to the location until ctx is done. It runs beside the backups, which can take hours.
func (s *Scheduler) watchErasures(ctx context.Context) {
	for clock.Sleep(ctx, erasurePoll) == nil {
		if s.status.Load() == nil && !s.running.Load() { // the first backup may still have to create the archive
			continue
		}
		attempt, cancel := context.WithTimeout(ctx, erasureTimeout)
		err := s.recordErasures(attempt)
		cancel()
		if err != nil && ctx.Err() == nil {
			s.logger.Error("erasures not recorded", "to", s.schedule.Destination, "error", err)
			_ = clock.Sleep(ctx, erasureRetry)
		}
	}
}

// recordErasures makes sure that the location has every erasure that this node knows of.
func (s *Scheduler) recordErasures(ctx context.Context) error {
	select {
	case s.recording <- struct{}{}:
		defer func() { <-s.recording }()
	case <-ctx.Done():
		return ctx.Err()
	}
	version := s.schedule.Erasures.Version()
	if version == s.recorded {
		return nil
	}
	if err := s.copyErasures(ctx); err != nil {
		s.erasureError.Store(new("erasures are not recorded there: " + err.Error()))
		return err
	}
	s.recorded = version
	s.erasureError.Store(nil)
	return nil
}

func (s *Scheduler) copyErasures(ctx context.Context) error {
	records, err := s.schedule.Erasures.All(ctx)
	if err != nil {
		return err
	}
	opts := s.options()
	opts.Make = false // a race with the first backup could give the archive two keys
	archive, err := s.schedule.Open(ctx, opts)
	if err != nil {
		return err
	}
	return archive.RecordErasures(ctx, records)
}

// recordErasures serves [Request.Erasures].
func (j *Jobs) recordErasures(ctx context.Context) error {
	if !j.Scheduled() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	err := j.Meta.Refresh(ctx)
	for _, s := range j.schedulers() {
		if failure := s.recordErasures(ctx); failure != nil {
			err = errors.Join(err, fmt.Errorf("%s: %w", s.schedule.Destination, failure))
		}
	}
	return err
}

// AwaitErasures asks all nodes to copy the [Journal] to their backup locations now. It returns a warning for each node
// that failed. Such a node keeps trying.
func AwaitErasures(ctx context.Context, send peer.Transport, table *cluster.Table) (warnings []string) {
	if !cluster.Knows(table, erased.Level) {
		return []string{"it is not recorded for restores until the cluster's upgrade is complete: erase again then"}
	}
	ctx, cancel := context.WithTimeout(ctx, checkTimeout+peer.StatusTimeout)
	defer cancel()
	nodes := peer.Members(table)
	responses := make([]Response, len(nodes))
	var calls sync.WaitGroup
	for i := range nodes {
		calls.Go(func() {
			var err error
			if responses[i], err = peer.Call[Response](ctx, send, nodes[i].ID, route.MethodBackups, Request{Erasures: true}); err != nil {
				responses[i].Error = err.Error()
			}
		})
	}
	calls.Wait()
	for i, response := range responses {
		if response.Error != "" {
			warnings = append(warnings, fmt.Sprintf("node %s has not recorded it in its backup location yet, and keeps trying: %s", nodes[i].ID, response.Error))
		}
	}
	return warnings
}
