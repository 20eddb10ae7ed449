package replicas

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/internal/propose"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
)

const (
	// timersInterval is how often a leader looks for due timers.
	timersInterval = time.Second
	// TimersPerSweep bounds one Sweep command.
	TimersPerSweep = 200
	// sweepTickMillis is the time between the sweeps of a shard in which timers keep coming due.
	sweepTickMillis = 100
)

// runTimers sweeps due timers while the replica leads.
func (r *Replica) runTimers(ctx context.Context, router *route.Router) {
	var next time.Time
	r.RunLeaderJob(ctx, r.wakeTimers, timersInterval, func(ctx context.Context) (bool, error) {
		if delay := time.Until(next); delay > 0 {
			return true, clock.Sleep(ctx, delay)
		}
		due, err := r.State.DueTimers(r.wall.Millis(), TimersPerSweep)
		if err != nil || len(due) == 0 {
			return false, err
		}
		next = time.Now().Add(sweepDelay(due, r.wall.Millis()))
		ctx, cancel := context.WithTimeout(ctx, propose.Timeout)
		defer cancel()
		result, err := propose.Internal(ctx, router, jobQueue, &kernel.Sweep{Timers: due})
		return result.Count > 0, err // if none was swept, they wait for the next interval
	})
}

// sweepDelay returns how long after a sweep the next one may begin.
//
// Each message to an idle chat sets two timers, and each of those takes several Raft rounds to reach the
// members' lists. So sweeps wait for a tick of the wall clock: all shards then sweep at the same moment,
// and share those rounds and their syncs. A backlog does not wait, and neither does a deletion in steps.
func sweepDelay(swept []kernel.Timer, nowMillis int64) time.Duration {
	if len(swept) >= TimersPerSweep || slices.ContainsFunc(swept, state.DeletesInSteps) {
		return 0
	}
	return time.Duration(sweepTickMillis-nowMillis%sweepTickMillis) * time.Millisecond
}
