package mux

import (
	"context"
	"maps"
	"math/bits"
	"slices"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// Pings on every link would cost each node traffic in proportion to the cluster. So a node with many
// peers asks those that it does not depend on to ping it less often:
//
//	the link                                            pings        dead after
//	has steady Raft traffic, or is to a watched peer    Ping         DeadAfter
//	has a call waiting for its response                 Ping         DeadAfter, from the call
//	has streams                                         2.1 × Ping   twice that
//	is idle                                             by peers     twice that
//
// A dead node is still missed everywhere after DeadAfter. Whoever expects prompt pings from it suspects it
// early, and tells all others, which probe it. Telling them is also a probe, so a node that is cut off
// loses its idle links just as soon.
//
// This begins at 20 peers, and keeps a node at about 20 pings a second on idle links. Only a cut
// between two nodes that exchange nothing is noticed later: with 100 nodes after up to 12 s, or
// DeadAfter after the next call.

// IdleLevel is the lowest [Options.MaxLevel] at which a node takes part in this.
const IdleLevel = 19

const (
	// peersPerPing is for how many peers an idle link's interval grows by Options.Ping.
	peersPerPing = 10
	// watchedPeers is how many of the next ids a node watches, so that even a node without replicas is watched.
	watchedPeers = 2
	// steadyChecks is in how many of the last eight checks a link must have had Raft frames.
	steadyChecks = 3
	// maxPingInterval bounds what a peer can ask for.
	maxPingInterval = time.Minute
)

// liveness is what a link knows of pings in both directions. The peer's lock guards it.
type liveness struct {
	negotiable bool // both sides have IdleLevel

	asked     time.Duration // the peer pings after this much silence
	heard     time.Time
	expected  time.Time // since when a prompt message is expected despite asked; zero: none is
	deadline  time.Time // of the connection's reads
	suspected bool      // others were told, or the peer was probed, since it was last heard
	sentRaft  bool      // since the last check
	raft      uint8     // sentRaft of the last checks, one bit each

	promised time.Duration // this side pings after this much silence
	owed     time.Time     // and at this time at the latest; zero: nothing is owed
}

func (o *Options) suspectAfter() time.Duration { return o.DeadAfter * 3 / 8 }

// silenceLimit is how long a peer that pings at an interval may be silent.
func (o *Options) silenceLimit(interval time.Duration) time.Duration {
	if interval == o.Ping {
		return o.DeadAfter
	}
	return max(o.DeadAfter, 2*interval)
}

// noteHeard moves the deadline after the peer has sent something.
func (l *link) noteHeard(now time.Time) {
	p, opts, v := l.p, &l.p.m.opts, &l.liveness
	p.mu.Lock()
	defer p.mu.Unlock()
	v.heard, v.expected, v.suspected = now, time.Time{}, false
	limit := opts.silenceLimit(v.asked)
	if v.asked > opts.Ping && len(p.mu.calls) > 0 {
		v.expected, limit = now, opts.DeadAfter
	}
	// Moving a deadline costs more than reading the clock.
	if left := v.deadline.Sub(now); left < limit-opts.DeadAfter/8 || left > limit {
		l.setDeadlineLocked(now.Add(limit))
	}
}

func (l *link) setDeadlineLocked(deadline time.Time) {
	l.liveness.deadline = deadline
	_ = l.conn.SetReadDeadline(deadline) // a closed connection fails its read anyway
}

func (l *link) shortenDeadlineLocked(deadline time.Time) {
	if v := &l.liveness; v.deadline.IsZero() || deadline.Before(v.deadline) {
		l.setDeadlineLocked(deadline)
	}
}

// expectResponseLocked follows a call. The peer pings promptly while it works on one.
func (l *link) expectResponseLocked() {
	if v, opts := &l.liveness, &l.p.m.opts; v.asked > opts.Ping && v.expected.IsZero() {
		v.expected = time.Now()
		l.shortenDeadlineLocked(v.expected.Add(opts.DeadAfter))
	}
}

// owe makes this side send something within a time, however seldom it was asked to ping.
func (l *link) owe(within time.Duration) {
	l.p.mu.Lock()
	defer l.p.mu.Unlock()
	if v, due := &l.liveness, time.Now().Add(within); v.owed.IsZero() || due.Before(v.owed) {
		v.owed = due
		hint(l.p.wake)
	}
}

// noteCall follows the arrival of a call, or of a piece that may belong to one.
func (l *link) noteCall() {
	if ping := l.p.m.opts.Ping; l.liveness.promised > ping { // only this goroutine writes it
		l.owe(ping)
	}
}

// nextPingLocked returns when to ping, if nothing is written after last.
func (l *link) nextPingLocked(last time.Time) time.Time {
	switch v := &l.liveness; {
	case !v.owed.IsZero():
		return slices.MinFunc([]time.Time{v.owed, last.Add(v.promised)}, time.Time.Compare)
	case l.serving.Load() > 0:
		return last.Add(l.p.m.opts.Ping)
	default:
		return last.Add(v.promised)
	}
}

// handleLiveness takes a kindInterval or a kindProbe. Of any other message it is enough that it has come.
func (l *link) handleLiveness(d message) error {
	if d.kind == kindProbe {
		return l.serveProbe(d.body)
	}
	if d.kind == kindInterval {
		l.promise(d.id)
	}
	return nil
}

// promise takes the peer's kindInterval.
func (l *link) promise(milliseconds uint64) {
	l.p.mu.Lock()
	defer l.p.mu.Unlock()
	interval := time.Duration(min(milliseconds, uint64(maxPingInterval.Milliseconds()))) * time.Millisecond
	l.liveness.promised = max(interval, l.p.m.opts.Ping)
	hint(l.p.wake)
}

// serveProbe takes the peer's kindProbe: it answers at once, and probes the nodes that the peer suspects.
func (l *link) serveProbe(suspects []byte) error {
	l.owe(0)
	r := bin.NewReader(suspects)
	for r.Len() > 0 && r.Err() == nil {
		if p := l.p.m.knownPeer(wire.NodeID(r.String())); p != nil {
			p.probe(nil)
		}
	}
	return r.Close()
}

// probe tells the peer of suspects, if there are any, and checks that it lives, unless its pings do that.
func (p *peer) probe(suspects []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	l, opts := p.mu.link, &p.m.opts
	if l == nil || !l.liveness.negotiable {
		return
	}
	v := &l.liveness
	check := v.asked > opts.Ping && !v.suspected
	if check {
		v.expected, v.suspected = time.Now(), true
		l.shortenDeadlineLocked(v.expected.Add(opts.DeadAfter - opts.suspectAfter()))
	}
	if check || len(suspects) > 0 {
		p.mu.q.put(classControl, []byte{byte(kindProbe)}, suspects)
		hint(p.wake)
	}
}

// checkLinks adapts the links' intervals and reports suspects, until ctx is done.
func (m *Mux) checkLinks(ctx context.Context) {
	for pause := m.opts.DeadAfter; ; {
		before := time.Now()
		if clock.Sleep(ctx, pause) != nil {
			return
		}
		now := time.Now()
		paused := now.Sub(before) > 2*pause // then the silence may be this process's own
		m.mu.RLock()
		peers := slices.Collect(maps.Values(m.mu.peers))
		m.mu.RUnlock()
		idle, watched := m.planPings(peers)
		var suspects []byte
		for _, p := range peers {
			p.adaptPings(now, idle, slices.Contains(watched, p))
			if idle > m.opts.Ping && !paused && p.becomesSuspect(now) {
				suspects = bin.AppendString(suspects, p.id)
			}
		}
		if len(suspects) > 0 {
			for _, p := range peers {
				p.probe(suspects)
			}
		}
		if pause = m.opts.DeadAfter; idle > m.opts.Ping {
			pause = m.opts.Ping / 4
		}
	}
}

// planPings returns the interval for idle links, and the connected peers whose ids follow this node's.
func (m *Mux) planPings(peers []*peer) (idle time.Duration, watched []*peer) {
	wraps := func(p *peer) bool { return p.id < m.self }
	members := 0
	for _, p := range peers {
		p.mu.Lock()
		closed, connected := p.mu.closed, p.mu.link != nil
		p.mu.Unlock()
		if !closed {
			members++
		}
		if connected {
			at := slices.IndexFunc(watched, func(o *peer) bool { return wraps(o) && !wraps(p) || wraps(o) == wraps(p) && p.id < o.id })
			if at < 0 {
				at = len(watched)
			}
			watched = slices.Insert(watched, at, p)[:min(len(watched)+1, watchedPeers)]
		}
	}
	return min(m.opts.Ping*time.Duration(max(1, members/peersPerPing)), maxPingInterval), watched
}

// adaptPings asks the peer for the interval that the link's use needs.
func (p *peer) adaptPings(now time.Time, idle time.Duration, watched bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	l, opts := p.mu.link, &p.m.opts
	if l == nil || !l.liveness.negotiable {
		return
	}
	v := &l.liveness
	if v.raft <<= 1; v.sentRaft {
		v.raft, v.sentRaft = v.raft|1, false
	}
	wanted := idle
	switch {
	case watched, bits.OnesCount8(v.raft) >= steadyChecks, v.raft != 0 && v.asked == opts.Ping:
		wanted = opts.Ping
	case len(p.mu.opened)+len(p.mu.accepted) > 0:
		wanted = min(idle, opts.Ping*21/10) // a stream with a message every second needs no pings
	}
	switch {
	case wanted < v.asked:
		if wanted == opts.Ping && v.expected.IsZero() {
			v.expected = now
		}
		l.shortenDeadlineLocked(now.Add(opts.silenceLimit(wanted)))
	case wanted > v.asked && v.expected.IsZero() && len(p.mu.calls) == 0 && now.Sub(v.heard) <= v.asked: // a late peer gets no more time
		l.setDeadlineLocked(v.heard.Add(opts.silenceLimit(wanted)))
	default:
		return
	}
	v.asked = wanted
	var h head
	p.mu.q.put(classControl, appendID(h[:0], kindInterval, uint64(wanted.Milliseconds())), nil)
	hint(p.wake)
}

// becomesSuspect reports once that a peer has missed a prompt ping.
func (p *peer) becomesSuspect(now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.mu.link == nil {
		return false
	}
	v, opts := &p.mu.link.liveness, &p.m.opts
	since := v.expected
	if since.IsZero() && v.asked == opts.Ping {
		since = v.heard
	}
	if v.suspected || since.IsZero() || now.Sub(since) <= opts.suspectAfter() {
		return false
	}
	v.suspected = true
	return true
}
