package replicas

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/mutant"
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
	// sweepTickMillis is the time between the sweeps of a busy shard.
	sweepTickMillis = 100
	// A shard is busy beyond a burst of calmTimers, with more than one timer for each tick.
	calmTimers = 50
)

// runTimers sweeps due timers while the replica leads.
func (r *Replica) runTimers(ctx context.Context, router *route.Router, opts *Options) {
	var pacer sweepPacer
	var next time.Time
	r.RunLeaderJob(ctx, r.wakeTimers, timersInterval, func(ctx context.Context) (bool, error) {
		if delay := time.Until(next); delay > 0 {
			return true, clock.Sleep(ctx, delay)
		}
		sweep, err := nextSweep(r.State.Core, opts.Trusted, cluster.KnowsSafeguards(opts.Meta.Table()))
		if err != nil || len(sweep.Timers) == 0 {
			return false, err
		}
		next = time.Now().Add(pacer.delay(sweep.Timers, r.wall.Millis()))
		ctx, cancel := context.WithTimeout(ctx, propose.Timeout)
		defer cancel()
		submit := propose.Internal
		if onlyCleansUp(sweep.Timers) {
			submit = propose.Background
		}
		result, err := submit(ctx, router, jobQueue, sweep)
		if err == nil {
			opts.TimersFired(sweep.Timers)
		}
		return result.Count > 0, err // if none was swept, they wait for the next interval
	})
}

// onlyCleansUp reports whether a sweep can be a background command: no user waits for it, and no
// further sweep does.
func onlyCleansUp(timers []kernel.Timer) bool {
	return len(timers) < TimersPerSweep && !slices.ContainsFunc(timers, func(w kernel.Timer) bool {
		return !state.DeletesByAge(w) || state.DeletesInSteps(w)
	})
}

// nextSweep chooses due timers. Those that delete by age wait while the time is in doubt.
//
// Unless the format level lets the sweep carry the trusted time, it deletes by the shard's stamp.
// Those timers then also wait while that stamp is in the future.
func nextSweep(shard *kernel.Core, trusted clock.Trusted, carriesTime bool) (_ *kernel.Sweep, err error) {
	sweep, stamp := new(kernel.Sweep), shard.Record().Stamp
	now, ok := trusted()
	switch ok = ok || mutant.On(mutant.SweepInDoubt); {
	case !carriesTime:
		ok = ok && (stamp <= now.UnixMilli() || mutant.On(mutant.FutureShardSwept))
	case ok:
		sweep.Trusted = now.UnixMilli()
	default:
		sweep.Trusted = 1 // nothing is older
	}
	if ok {
		sweep.Timers, err = shard.DueTimers(now.UnixMilli(), TimersPerSweep)
	} else {
		sweep.Timers, err = shard.DueTimersExcept(now.UnixMilli(), TimersPerSweep, state.DeletesByAge)
	}
	return sweep, err
}

// sweepPacer batches the sweeps of a busy shard.
//
// A message to an idle chat may set two timers, and each of those takes several Raft rounds to reach the
// members' lists. So sweeps wait for a tick of the wall clock: all shards then sweep at the same moment,
// and share those rounds and their syncs. A backlog does not wait, and neither does a deletion in steps.
type sweepPacer struct {
	tick   int64 // of the last sweep
	excess int64 // timers beyond one for each tick: a leaky bucket
}

// delay counts a sweep, and returns how long after it the next one may begin.
func (p *sweepPacer) delay(swept []kernel.Timer, nowMillis int64) time.Duration {
	tick := nowMillis / sweepTickMillis
	left := max(p.excess-max(tick-p.tick, 0), 0)
	p.tick, p.excess = tick, min(left+int64(len(swept)), 2*calmTimers)
	if p.excess <= calmTimers || len(swept) >= TimersPerSweep || slices.ContainsFunc(swept, state.DeletesInSteps) {
		return 0
	}
	return time.Duration(sweepTickMillis-nowMillis%sweepTickMillis) * time.Millisecond
}
