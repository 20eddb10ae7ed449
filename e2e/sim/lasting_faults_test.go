package sim

import (
	"context"
	"time"

	"github.com/quorate/quorate/clock"
)

// holdFaults replaces the faults by some that the cluster must tolerate, without a pause in which it could
// recover. It keeps them for longer than [recoveryBound], which the random periods seldom do.
func (n *nemesis) holdFaults(ctx context.Context) {
	n.w.mend(true)
	victim := n.victim()
	for _, m := range n.w.nodes {
		if m.replaced.Load() { // the cluster may not be able to spare another
			victim = m
		}
	}
	switch n.dice.n(6) {
	case 0, 1:
		n.cutOneLink(victim)
	case 2:
		n.isolate(victim)
	case 3:
		if l := victim.alive(); l != nil {
			l.die(n.percent(), n.dice.chance(50))
		}
	case 4:
		victim.disk.used.Store(pick[uint64](n.dice, 89, 96, 98))
	default:
		_, ways := n.shape()
		n.w.links.cut(ways, true)
	}
	if n.dice.chance(20) {
		n.w.links.cut(both([]int{n.victim().index}, []int{everyClient}), true)
	}
	n.hold(ctx, recoveryBound+2*time.Second)
}

// holdOneFault cuts one link of a cluster at rest, or isolates one node, and checks [progressBound].
func (n *nemesis) holdOneFault(ctx context.Context) {
	for _, m := range n.w.nodes {
		m.replaced.Store(false)
	}
	stop := n.w.startProbes(ctx, progressBound)
	_ = clock.Sleep(ctx, n.dice.duration(500*time.Millisecond, time.Second))
	pick(n.dice, n.cutOneLink, n.isolate)(n.victim())
	if faults := n.w.faultState(); !faults.allowsProgress() {
		n.w.problem("progress cannot be checked at the end, with these faults: %v", &faults)
	}
	n.hold(ctx, progressBound+time.Second)
	stop()
	n.w.mend(true)
}

func (n *nemesis) hold(ctx context.Context, length time.Duration) {
	faults := n.w.faultState()
	n.w.rec.Note("", "faults are held for %v: %v", length, &faults)
	_ = clock.Sleep(ctx, length)
}

func (n *nemesis) cutOneLink(m *machine) {
	n.cutFrom(m, []int{pick(n.dice, n.others(m.index)...)})
}

func (n *nemesis) isolate(m *machine) { n.cutFrom(m, n.others(m.index)) }

// cutFrom cuts the links between a machine and some others: outgoing, incoming or both.
func (n *nemesis) cutFrom(m *machine, others []int) {
	var in, out []way
	for _, o := range others {
		in, out = append(in, way{o, m.index}), append(out, way{m.index, o})
	}
	n.w.links.cut(pick(n.dice, in, out, both([]int{m.index}, others)), true)
}
