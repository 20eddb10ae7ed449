package certs

import (
	"slices"
	"time"

	"github.com/quorate/quorate/transport"
)

// Clock is the cluster's time.
type Clock interface {
	Trusted() (now time.Time, ok bool)
	Known() bool
	// Learned returns a channel that is closed once the time is known.
	Learned() <-chan struct{}
}

// UseClock replaces Options.Wall. Call it before the Manager runs. A nil Manager ignores it.
func (m *Manager) UseClock(c Clock) {
	if m != nil {
		m.clock = c
	}
}

// now is the time by which certificates are checked. Until it is known, the saved time may be as wrong as
// the system's, and the earlier one locks no peer out.
func (m *Manager) now() time.Time {
	now, _ := m.trusted()
	if system := m.system(); !m.knowsTime() && system.Before(now) {
		return system
	}
	return now
}

func (m *Manager) trusted() (time.Time, bool) {
	if m.clock == nil {
		return m.system(), !m.opts.AwaitClock
	}
	return m.clock.Trusted()
}

func (m *Manager) knowsTime() bool { return !m.opts.AwaitClock || m.clock != nil && m.clock.Known() }

// bridge lets a starting node reach its peers although the system clock says that its certificate is not
// valid. Either may be wrong, and only the peers can tell. So it presents a certificate that covers both
// times, which is never stored and is dropped once the time is known.
func (m *Manager) bridge(stored *transport.KeyPair) error {
	now, leaf := m.system(), stored.Leaf
	valid := !now.Before(leaf.NotBefore) && now.Before(leaf.NotAfter)
	if valid || m.knowsTime() || m.ca == nil || m.opts.Files.NodeKey != "" || !signedBy(leaf, m.ca.Pair().Leaf) {
		return nil
	}
	times := []time.Time{leaf.NotBefore, leaf.NotAfter, now, now.Add(warnBefore)}
	from, until := slices.MinFunc(times, time.Time.Compare), slices.MaxFunc(times, time.Time.Compare)
	ca, err := transport.OpenCA(m.ca.Pair(), func() time.Time { return from })
	if err != nil {
		return err
	}
	pair, err := ca.IssueNode(m.opts.Node, nil, until.Sub(from))
	if err != nil {
		return err
	}
	m.bridged = true
	return m.nodes.Renew(pair)
}
