package mux

import (
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/transport"
)

// Two processes may say that they are one node, after a configuration was copied.
// Each would end the other's connection, for ever, many times a second. So the
// side that both dial stays with one of them, and the other is told and waits.
const (
	// rivalAge is how young a link is that only a rival replaces: a process that
	// has lost its link needs longer to notice.
	rivalAge = time.Second
	// rivalRounds is how many such links in a row make sure.
	rivalRounds = 3
	// rivalPause is how long a process that was turned away waits.
	rivalPause = 10 * time.Second
	// rivalTold is how often it is said.
	rivalTold = time.Minute
)

// rivalry is what a peer knows of such processes.
type rivalry struct {
	brief      bool      // the last link was young when it was lost
	rounds     int       // young links that were replaced, in a row
	settled    bool      // the present link stays, whoever comes
	turnedAway time.Time // when the other side has stayed with this process's rival
	told       time.Time
}

// lostLocked notes how long a link has lasted. What was settled ends with it.
func (r *rivalry) lostLocked(lasted time.Duration) {
	r.brief = lasted < rivalAge
	if r.settled {
		r.settled, r.rounds = false, 0
	}
}

// tellLocked tells whether it is time to say it again.
func (r *rivalry) tellLocked(now time.Time) bool {
	if now.Sub(r.told) < rivalTold {
		return false
	}
	r.told = now
	return true
}

// rival tells whether who has just connected is to be turned away, since another
// process has the place.
func (p *peer) rival(remote string) bool {
	now := time.Now()
	p.mu.Lock()
	r, present := &p.mu.rivals, p.mu.link
	switch {
	case present == nil || present.dialed || present.via != "":
		p.mu.Unlock()
		return false
	case r.settled:
	case !present.heard.Load(): // what a busy node finds when it comes to it: the dialer has given it up
	case now.Sub(p.mu.since) < rivalAge:
		r.rounds++
		r.settled = r.rounds >= rivalRounds
	default:
		r.rounds = 0
	}
	settled := r.settled
	tell := settled && r.tellLocked(now)
	p.mu.Unlock()
	if tell {
		p.m.opts.Logger.Error("two processes say that they are one node: stop one of them, or give it an id of its own",
			"peer", string(p.id), "stays", present.conn.RemoteAddr(), "turned_away", remote)
	}
	return settled
}

// hurried tells whether a new link is to speak at once, and not when there is
// something to say: the last one was lost early, perhaps to a rival, whom the
// other side knows by what both say.
func (p *peer) hurried() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.mu.rivals.brief
}

// endedBy looks at why a link has ended: the other side may have turned this
// process away.
func (p *peer) endedBy(err error) {
	told, ok := errors.AsType[*transport.CloseError](err)
	if !ok || told.Code != transport.CloseUnauthenticated {
		return
	}
	now := time.Now()
	p.mu.Lock()
	p.mu.rivals.turnedAway = now
	tell := p.mu.rivals.tellLocked(now)
	p.mu.Unlock()
	if tell {
		p.m.opts.Logger.Error("another process says that it is this node, and has its place", "peer", string(p.id))
	}
	if displaced := p.m.opts.Displaced; displaced != nil {
		displaced(fmt.Errorf("another process says that it is node %s, and node %s stays with it: stop one of them, or give it an id of its own", p.m.self, p.id))
	}
}
