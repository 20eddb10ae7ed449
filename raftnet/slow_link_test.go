package raftnet

import (
	"fmt"
	"testing"
	"time"
)

// TestFollowerCatchesUpOverASlowLink has a backlog that takes 40 s at the link's rate. The follower returns before its
// pipeline has timed out, or long after that.
func TestFollowerCatchesUpOverASlowLink(t *testing.T) {
	for _, absence := range []time.Duration{0, 5 * time.Second, time.Minute} {
		t.Run(fmt.Sprint(absence), func(t *testing.T) {
			withRunningGroup(t, 9, func(t *testing.T, g *group, l *replica) {
				slow := g.others(l.id)[0]
				g.net.isolate(slow, g.others(slow)...)
				for range 100 {
					if err := l.raft.Apply(make([]byte, 100<<10), time.Second).Error(); err != nil {
						t.Fatal(err)
					}
				}
				time.Sleep(absence)
				g.net.set(func() { g.net.mu.slow = slow })
				g.net.heal()
				time.Sleep(70 * time.Second)
				if got := len(g.nodes[slow].history.all()); got != 110 {
					t.Errorf("the follower has %d of 110 commands", got)
				}
			})
		})
	}
}
