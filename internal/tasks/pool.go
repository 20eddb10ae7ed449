package tasks

import "time"

const (
	// maxIdle is the maximum number of idle goroutines in a group. Additional ones exit.
	maxIdle = 64
	// idleFor is the longest time that a goroutine stays idle before it exits. So a node without work keeps no idle
	// goroutines.
	idleFor = time.Second
)

// GoPooled is like Go, for short and frequent work. It reuses an idle goroutine if there is one, because a new
// goroutine has to grow its stack first. GoPooled never blocks. Call Close when the group is no longer needed.
func (g *Group) GoPooled(work func()) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.closed {
		return false
	}
	if last := len(g.idle) - 1; last >= 0 {
		g.idle[last] <- work // never blocks: the channel has capacity 1
		g.idle = g.idle[:last]
		return true
	}
	g.running.Add(1) // not running.Go, whose closure would keep the first work function alive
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
