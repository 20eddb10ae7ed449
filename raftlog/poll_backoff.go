package raftlog

import (
	"time"

	"github.com/quorate/quorate/internal/backoff"
)

// pollBackoff is a polling timer with exponential backoff: 1 ms at first, doubling up to 16 ms.
type pollBackoff struct {
	timer *time.Timer
	wait  time.Duration
}

func newPollBackoff() *pollBackoff {
	return &pollBackoff{timer: time.NewTimer(time.Hour)}
}

func (p *pollBackoff) next() <-chan time.Time {
	p.wait = backoff.Policy{First: time.Millisecond, Max: 16 * time.Millisecond}.Next(p.wait)
	p.timer.Reset(p.wait)
	return p.timer.C
}

func (p *pollBackoff) stop() { p.timer.Stop() }
