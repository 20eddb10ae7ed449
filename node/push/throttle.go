package push

import (
	"sync"
	"time"
)

const (
	// spread is over how long the messages of one beat are pushed. All at once they would take the
	// processors from those who send meanwhile. It ends in time for the next beat's grace.
	spread = (beat - grace) * 4 / 5
	// widestGap is between two of them while they are few.
	widestGap = time.Millisecond
)

// pace spaces messages by how many there were in the beat before. So it is no limit: when more wait,
// each beat takes more than twice as many as the last.
//
// Without it, the slowest sends take eight times as long.
type pace struct {
	mu           sync.Mutex
	next, window time.Time
	now, before  int // messages in the window, and in the one before
}

// wait returns how long the next message waits for its turn.
func (p *pace) wait(at time.Time) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	if window := at.Truncate(beat); !window.Equal(p.window) {
		p.window, p.before, p.now = window, p.now, 0
	}
	p.now++
	wait := max(p.next.Sub(at), 0)
	p.next = at.Add(wait + min(widestGap, spread/time.Duration(p.before+1)))
	return wait
}
