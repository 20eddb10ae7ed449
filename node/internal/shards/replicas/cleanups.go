package replicas

import (
	"time"

	"github.com/quorate/quorate/shard/kernel"
)

const (
	// cleanupBudget is the work of a sweep for retention and old idempotency keys. Commands wait for that long at most.
	cleanupBudget = 500 * time.Microsecond
	// pacedSweepWork is what a sweep of a backlog counts for as bulk work. Its last cleanup goes past the budget,
	// old rows come from the disk, and it takes a Raft round.
	pacedSweepWork = 7 * cleanupBudget
	// commandBudget is added for each other command since the last sweep, and is not paced. So cleanups
	// keep up with any load, although the node's pacer would not let them.
	commandBudget = 2 * kernel.CleanupWork
	// maxCleanupBudget is also that of a shard with a full disk.
	maxCleanupBudget = 20 * time.Millisecond

	minCleanups = 4
)

// cleanupPacer decides how much of a backlog of cleanup timers each sweep takes, and when.
type cleanupPacer struct {
	next     time.Time // of the next sweep with cleanups
	backlog  bool      // the last one has left some
	commands uint64    // the shard's count after it
	swept    int       // its timers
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
