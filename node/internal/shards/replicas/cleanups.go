package replicas

import (
	"time"

	"github.com/quorate/quorate/shard/kernel"
)

const (
	// cleanupBudget is the CPU time that one sweep may spend on retention and old idempotency keys. It bounds how long
	// a sweep delays other commands.
	cleanupBudget = 500 * time.Microsecond
	// pacedSweepWork is the cost that one sweep of a backlog is charged to the bulk work pacer. It exceeds the budget,
	// because the last cleanup overruns it, old rows are read from disk, and the sweep takes a Raft round.
	pacedSweepWork = 7 * cleanupBudget
	// commandBudget is the extra budget for each other command since the last sweep. It is not paced, so cleanups keep
	// up with any load.
	commandBudget = 2 * kernel.CleanupWork
	// maxCleanupBudget caps the budget of a sweep. A shard with a full disk always uses it.
	maxCleanupBudget = 20 * time.Millisecond

	minCleanups = 4
)

// cleanupPacer decides how much of a backlog of cleanup timers each sweep takes, and when.
type cleanupPacer struct {
	next     time.Time // earliest time of the next sweep with cleanups
	backlog  bool      // the last sweep left due cleanups
	commands uint64    // the shard's command count after the last sweep
	swept    int       // number of timers in the last sweep
}

// plan returns the budget of the next sweep, and how many timers are worth reading for it.
func (p *cleanupPacer) plan(commands uint64, diskFull bool) (budget time.Duration, limit int) {
	switch {
	case diskFull:
		return maxCleanupBudget, TimersPerSweep
	case !p.backlog:
		return cleanupBudget, int(cleanupBudget / kernel.CleanupWork)
	}
	others := time.Duration(min(commands-p.commands, TimersPerSweep))
	return min(cleanupBudget+others*commandBudget, maxCleanupBudget), min(2*p.swept+minCleanups, TimersPerSweep)
}

// done records a sweep.
func (p *cleanupPacer) done(commands uint64, swept int, backlog bool, delay time.Duration) {
	*p = cleanupPacer{next: time.Now().Add(delay), backlog: backlog, commands: commands, swept: swept}
}
