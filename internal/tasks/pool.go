package tasks

import "time"

const (
	// maxIdle is how many goroutines of a group wait for more work. Further ones end.
	maxIdle = 64
	// idleFor is how long they wait at most, so that a quiet node has none.
	idleFor = time.Second
)

// GoPooled is Go for work that is short and frequent. It prefers a goroutine that has finished other work, because
// a new one has to grow its stack first. It never waits for one. The group must be closed.
func (g *Group) GoPooled(work func()) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.closed {
		return false
	}
	if last := len(g.idle) - 1; last >= 0 {
		g.idle[last] <- work // it has room for one
		g.idle = g.idle[:last]
		return true
	}
	g.running.Add(1) // a closure would keep the first work alive
	go g.runPooled(work)
	return true
}

func (g *Group) runPooled(work func()) {
	defer g.running.Done()
	next := make(chan func(), 1)
	for ; work != nil; work = <-next {
		if work(); !g.addIdle(next) {
			return
		}
	}
}

func (g *Group) addIdle(next chan func()) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.closed || len(g.idle) == maxIdle {
		return false
	}
	if g.idle = append(g.idle, next); g.expiry == nil {
		g.expiry = time.AfterFunc(idleFor, g.endIdle)
	}
	return true
}

func (g *Group) endIdle() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.expiry != nil {
		g.expiry.Stop()
	}
	for _, next := range g.idle {
		close(next)
	}
	g.idle, g.expiry = nil, nil
}
