package raftnet

import (
	"fmt"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// TestFollowerCatchesUpOverASlowLink has a backlog that takes 40 s at the link's rate. The follower returns before its
// pipeline has timed out, or long after that.
func TestFollowerCatchesUpOverASlowLink(t *testing.T) {
	for _, c := range []struct{ kbits, entryBytes int }{{2000, 100_000}, {2000, 5000}, {1600, 5000}, {1000, 5000}, {1000, 500}} {
		for _, absence := range []time.Duration{0, 5 * time.Second, time.Minute} {
			t.Run(fmt.Sprintf("%+v/%v", c, absence), func(t *testing.T) {
				withRunningGroup(t, 9, func(t *testing.T, g *group, l *replica) {
					slow := g.leaveBehind(l, 40*c.kbits*1000/8/c.entryBytes, c.entryBytes)
					time.Sleep(absence)
					g.net.set(func() { g.net.mu.slow, g.net.mu.perByte = slow.id, 8*time.Millisecond/time.Duration(c.kbits) })
					g.catchesUp(slow, l, 70*time.Second)
				})
			})
		}
	}
}

// TestFollowerCatchesUpOverALongLink has a round trip of 400 ms, so the appends stay at the size to which they shrank
// while the follower was away. With one entry in each, the backlog would take 400 s.
func TestFollowerCatchesUpOverALongLink(t *testing.T) {
	withRunningGroup(t, 9, func(t *testing.T, g *group, l *replica) {
		far := g.leaveBehind(l, 1000, 5000)
		time.Sleep(time.Minute)
		g.net.set(func() { g.net.mu.minDelay, g.net.mu.maxDelay = 200*time.Millisecond, 200*time.Millisecond })
		g.catchesUp(far, l, 40*time.Second)
	})
}

// leaveBehind isolates a follower, and commits entries without it, ten at a time.
func (g *group) leaveBehind(l *replica, entries, entryBytes int) *replica {
	follower := g.others(l.id)[0]
	g.net.isolate(follower, g.others(follower)...)
	for range entries / 10 {
		var last raft.ApplyFuture
		for range 10 {
			last = l.raft.Apply(make([]byte, entryBytes), time.Second)
		}
		if err := last.Error(); err != nil {
			g.t.Fatal(err)
		}
	}
	return g.nodes[follower]
}

// catchesUp heals the network, and checks that the follower then gets all of the leader's commands in time.
func (g *group) catchesUp(follower, l *replica, within time.Duration) {
	g.net.heal()
	time.Sleep(within)
	if got, want := len(follower.history.all()), len(l.history.all()); got != want {
		g.t.Errorf("the follower has %d of %d commands", got, want)
	}
}
